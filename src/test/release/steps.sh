# The steps of bin/release-check: step NAME SUMMARY COMMAND [LOCK]
#
# The last line of the log that matches SUMMARY goes into the table. COMMAND must not build target/millrace.jar or contain a "|".
# It gets the test class path in CP and BENCHMARK_CLASSPATH. Steps with the same LOCK do not run at the same time.
# shellcheck disable=SC2016 # The commands are expanded when they run.

classes='--class-path "$CP"'

step readme-tarball '^passed' 'bin/readme-test "$TARBALL" target/millrace.jar'
step readme-clone '^passed' 'bin/readme-test "file://$PWD"'

# A clone builds the packages and the unit tests. The brokers of the integration tests run the jar of the release.
step tests '^Total: ' \
  'rm -rf target/long && git clone -q . target/long && target/long/bin/test --long "-Dmillrace.it.jar=$PWD/target/millrace.jar"' fixed-ports

step simulation '^(PASSED|FAILED): ' "bin/simulate --seeds 100000 --processes 2 $classes"
step differential '^Seeds from' "bin/differential-test --for 1h $classes"
for target in $(git grep -l 'FuzzTest extends FuzzTarget' HEAD -- src/test/java | sed 's#.*/##; s/FuzzTest\.java$//' | sort); do
  step "fuzz-$target" ' edges covered' "bin/fuzz --only $target $classes"
done

for version in c89690e d49f4ab9 51feb6b2; do
  step "upgrade-$version" 'records acknowledged' "bin/upgrade-test $classes $version"
done
step upgrade-3ccd9509 'records acknowledged' "bin/upgrade-test $classes 3ccd9509 3 rolling"

step kafka ' tests passed' bin/kafka-test
step librdkafka ' tests, ' bin/librdkafka-test fixed-ports
step librdkafka-cluster ' tests, ' 'bin/librdkafka-test --nodes 3 --protocol consumer' fixed-ports
step sarama ' tests passed' bin/clients-test fixed-ports
step kafkajs . bin/kafkajs-test fixed-ports
step schema-clients . bin/schemas-test fixed-ports
step view-clients '^The view sent|FAILED' 'bin/views-test 3' fixed-ports
step openapi . bin/openapi-test fixed-ports
step flink '^passed' bin/flink-test
step spark '^passed' bin/spark-test
step table-readers . bin/tables-test
step helm . 'bin/helm-test --jar target/millrace.jar'

step group-health ' groups, ' "bin/health-test --nodes 3 $classes"
step key-ordering 'leader kills' 'bin/key-ordering-test failover'
step crowds-1 ' passed, ' "bin/crowd-test $classes"
step crowds-3 ' passed, ' \
  "bin/crowd-test --nodes 3 --together --only offsets,slow-tls-consumers,large-requests,busy-partitions,producers $classes"

step power-cuts-1 '^(PASSED|FAILED): ' \
  'java -Xmx512m -Djava.nio.file.spi.DefaultFileSystemProvider=io.millrace.fault.power.DiaryProvider -cp "$CP" io.millrace.fault.PowerCuts "$(mktemp -d)" 300 1'
step power-cuts-3 '^acknowledged ' "bin/fault-test --for 12m --only power-one,power-all,power-truncated,power-truncated-all $classes"
# The balancer needs more brokers than replicas. The operator actions check placements that it would change.
step faults '^acknowledged ' "bin/fault-test --for 90m --nodes 4 --set balance=on --features --slower 10 --slack 2 $classes"
step operator-actions '^acknowledged ' "bin/fault-test --for 30m --only operator --features --slower 10 --slack 2 $classes"

step benchmark-1 ' done with ' bin/benchmark benchmark
step benchmark-3 ' done with ' 'bin/benchmark --nodes 3' benchmark
