package dev.handoff.beacon.link;

import dev.handoff.beacon.loop.message.Identity;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;

/** The X25519 key pair of one process. The private key never leaves this object. */
final class LinkKeys {

  private static final String CURVE = "X25519";

  private final Identity self;
  private final KeyPair pair;

  /** The codecs for both directions between this process and one other. */
  record Codecs(DatagramCodec outgoing, DatagramCodec incoming) {}

  LinkKeys(Identity self) {
    this.self = self;
    try {
      pair = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has X25519", e);
    }
  }

  /** Returns the public key in the format of RFC 8410, in Base64. */
  String publicKey() {
    return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
  }

  /**
   * Returns the codecs for exchanging datagrams with a peer. Derives one key for each direction
   * with HKDF-SHA256 (RFC 5869).
   *
   * @throws IllegalArgumentException if the peer's key is malformed or is a point of small order
   */
  Codecs deriveCodecs(String peer, String peerKey) {
    byte[] secret =
        DatagramCodec.createHmac(toUtf8Bytes("handoff link 1"))
            .doFinal(computeSharedSecret(peerKey));
    String localParty = self.node() + " " + publicKey();
    String remoteParty = peer + " " + peerKey;
    return new Codecs(
        new DatagramCodec(self.node(), deriveDirectionKey(secret, localParty, remoteParty)),
        new DatagramCodec(peer, deriveDirectionKey(secret, remoteParty, localParty)));
  }

  /**
   * Derives the key for one direction with the HKDF expand step. The parts of the HKDF context are
   * joined with spaces, which is unambiguous because names and keys contain none.
   */
  private byte[] deriveDirectionKey(byte[] secret, String from, String to) {
    Mac mac = DatagramCodec.createHmac(secret);
    mac.update(toUtf8Bytes(String.join(" ", self.cluster(), from, to)));
    return mac.doFinal(new byte[] {1});
  }

  private byte[] computeSharedSecret(String peerKey) {
    try {
      var encoded = new X509EncodedKeySpec(Base64.getDecoder().decode(peerKey));
      KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
      agreement.init(pair.getPrivate());
      agreement.doPhase(KeyFactory.getInstance(CURVE).generatePublic(encoded), true);
      return agreement.generateSecret();
    } catch (GeneralSecurityException | RuntimeException e) {
      throw new IllegalArgumentException("the key is not a usable X25519 key", e);
    }
  }

  private static byte[] toUtf8Bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
