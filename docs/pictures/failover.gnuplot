# Draws failover.svg: gnuplot failover.gnuplot
# The figures are those of `./assize bench cluster`, in virtual ms since the crash of the controller.
$times << END
# partitions  KRaft: elected active led   ZooKeeper: elected active led
100   3041 3049 13201  13104 13162 13240
1000  3405 3413 13565  13104 13612 13945
5000  1669 1683 11837  14204 16750 18397
END

set terminal svg size 900,360 font "DejaVu Sans,12" background "white"
set output "failover.svg"
set style data histogram
set style fill solid noborder
set key top left reverse Left
set border 3
set tics nomirror
set grid ytics
set xlabel "partitions"
set ylabel "virtual seconds"
set multiplot layout 1,2

set title "From the election until the controller is active"
set yrange [0:3]
plot $times using (($3 - $2) / 1e3):xtic(1) title "KRaft" lc "#0072b2", \
     $times using (($6 - $5) / 1e3) title "ZooKeeper" lc "#e69f00"

set title "From the crash until all partitions have leaders"
set yrange [0:24]
plot $times using ($4 / 1e3):xtic(1) title "KRaft" lc "#0072b2", \
     $times using ($7 / 1e3) title "ZooKeeper" lc "#e69f00"
unset multiplot
