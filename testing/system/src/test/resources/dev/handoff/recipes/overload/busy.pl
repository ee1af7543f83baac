# Keeps 150 processes busy for 15 seconds. They wait at a pipe until all of them exist.
my $end = time + 15;
pipe my $gate, my $opener;
for (1 .. 150) {
    next if fork;
    close $opener;
    <$gate>;
    1 while time < $end;
    exit;
}
close $opener;
1 while wait > 0;
