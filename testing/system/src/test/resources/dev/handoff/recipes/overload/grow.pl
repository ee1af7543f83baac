# Takes 150 MB at once, and then 20 MB a second until the kernel kills it.
my @megabytes;
while (1) {
    push @megabytes, 'x';
    $megabytes[-1] x= 1 << 20;
    select undef, undef, undef, 0.05 if @megabytes > 150;
}
