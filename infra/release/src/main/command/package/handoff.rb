class Handoff < Formula
  desc "Failover controller that keeps a cloud address on a healthy node"
  url "@URL@"
  version "@VERSION@"
  sha256 "@CHECKSUM@"
  license "Apache-2.0"

  depends_on "openjdk@25"

  def install
    man1.install Dir["share/man/man1/*"]
    bash_completion.install "share/bash-completion/completions/handoff"
    libexec.install "artifacts", "bin", "infra", "lib", "libexec", "THIRD-PARTY.txt"
    pkgshare.install_symlink Dir[libexec/"infra/*"]
    (bin/"handoff").write_env_script libexec/"bin/handoff",
                                     HANDOFF_JAVA_HOME: Formula["openjdk@25"].opt_prefix
  end

  def post_install
    ENV["HANDOFF_JAVA_HOME"] = Formula["openjdk@25"].opt_prefix.to_s
    system libexec/"libexec/create-class-archive"
  end

  test do
    system bin/"handoff", "validate", pkgshare/"examples/quickstart/cluster.yaml"
  end
end
