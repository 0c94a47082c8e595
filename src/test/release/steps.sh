# The steps of bin/release-check, the most dangerous first.
#
#   row TEXT [PATTERN UNIT]...          starts a row of the page, for the steps that follow. Each PATTERN finds a count in their
#                                       summaries, with # for the number. The row shows its sum and the UNIT.
#   step NAME SUMMARY COMMAND [LOCK]    The step's summary is the last line of its log that matches SUMMARY. COMMAND must not build
#                                       target/millrace.jar. It gets the test class path in CP and BENCHMARK_CLASSPATH.
#                                       Steps with the same LOCK do not run at the same time.
#   parser DIRECTORY                    lets the step above keep its result in later versions, until the directory changes.
# shellcheck disable=SC2016 # The commands are expanded when they run.

classes='--class-path "$CP"'
verdict='^(PASSED|FAILED): '

row 'Replication and elections in a [simulated cluster](simulation.md), with random faults and operator actions' 'of # seeds' scenarios
step simulation ' seeds, [0-9]+ failed' "scripts/simulate --seeds 10000 $classes"

row 'Every way to read a topic, compared with a [model](model.md) through topic changes and restarts' '# sequences' scenarios
step model "$verdict" "scripts/model-test --for 30m $classes"

row 'Simulated power failures, of one broker and in a cluster' \
  '# cuts' 'failures of one broker' '# acknowledged records|^acknowledged #' 'acknowledged records checked'
step power-cuts-1 "$verdict" \
  'java -Xmx512m -Djava.nio.file.spi.DefaultFileSystemProvider=io.millrace.fault.power.DiaryProvider -cp "$CP" io.millrace.fault.PowerCuts "$(mktemp -d)" 300 1'
step power-cuts-3 '^acknowledged ' "scripts/fault-test --for 12m --only power-one,power-all,power-truncated,power-truncated-all --share-classes $classes"

row 'Failover times with a slow or hung disk, a frozen broker or a broken link, and no failover at full load' \
  'of # records' 'records at full load'
step failover '^saturation: ' "scripts/fault-test --for 10m --only failover,saturation $classes"

row 'Kills, pauses, network partitions, disk and clock faults, and operator actions, all under load' \
  '^acknowledged #' 'acknowledged records checked'
# The balancer needs more brokers than replicas. The operator actions check placements that it would change.
step faults '^acknowledged ' "scripts/fault-test --for 30m --nodes 4 --set balance=on --features --slower 10 --slack 2 --share-classes $classes"
# Half an hour is too short for all faults. These strike elections, leaders and coordinators.
core=kill-leader,kill-all,rolling,pause-short,cut-leader-short,cut-controller,cut-two,unheard,disk-full,lost-segment-kill,group-commit,txn-kill,txn-deposed
step faults-short '^acknowledged ' "scripts/fault-test --for 14m --only $core --features --slower 10 --slack 2 --share-classes $classes"
step operator-actions '^acknowledged ' "scripts/fault-test --for 30m --only operator --features --slower 10 --slack 2 --share-classes $classes"

row 'Upgrades from every earlier release under load, and the rollback to the previous one' \
  '# records acknowledged' 'or more acknowledged records checked'
for nodes in 1 3; do
  step "upgrade-$nodes" 'records acknowledged' "scripts/upgrade-test $classes f1a480125 $nodes"
done
for old in edf5a30a7 7161c04f; do
  step "upgrade-$old" 'records acknowledged' "scripts/upgrade-test $classes $old 3 rejected kill"
done
for old in fd2b3629 3ccd9509 51feb6b2 d49f4ab9 c89690e; do
  step "upgrade-$old" 'records acknowledged' "scripts/upgrade-test $classes $old 3 stop kill"
done

row 'A [year on a fast clock](ageing.md), on one broker and on three: memory, files and latency must level off' \
  '# records checked' 'records checked'
step ageing-1 ' records checked' "scripts/ageing-test --for 2h $classes"
step ageing-3 ' records checked' "scripts/ageing-test --for 1h --nodes 3 $classes"

row 'The unit and integration tests in their long form, consumer group health, and key order in queues'
# A clone builds the packages and the unit tests. The brokers of the integration tests run the jar of the release.
step tests '^Total: ' \
  'rm -rf target/long && git clone -q . target/long && target/long/bin/test --long "-Dmillrace.it.jar=$PWD/target/millrace.jar"' fixed-ports
step group-health ' groups, ' "scripts/health-test --nodes 3 $classes"
step key-ordering 'leader kills' 'scripts/key-ordering-test failover'

row "Fuzzing of Millrace's own parsers" '# inputs' inputs
for file in $(git grep -l 'FuzzTest extends FuzzTarget' -- src/test/java); do
  target=$(basename "$file" FuzzTest.java)
  step "fuzz-$target" ' edges covered' "scripts/fuzz --only $target $classes"
  parser "$(dirname "src/main/${file#src/test/}")"
done

row 'The same [random requests](differential.md) to Kafka and Millrace' '# sequences' 'request sequences'
step differential '^Seeds from' "scripts/differential-test --for 30m $classes"

# Each suite has its own row, because a sum would count librdkafka's tests twice.
suite=('# passed' 'tests passed' '# failed as expected' '[expected failures](tests.md#third-party-suites-and-clients)'
  '# skipped' skipped '# more are left out' 'left out')
row "A selection of Kafka's test classes" "${suite[@]}"
step kafka ' passed, ' scripts/kafka-test
row "The tests of librdkafka, on one broker" "${suite[@]}"
step librdkafka ' passed, ' scripts/librdkafka-test fixed-ports
row 'The same tests on three brokers, with the consumer protocol' "${suite[@]}"
step librdkafka-cluster ' passed, ' 'scripts/librdkafka-test --nodes 3 --protocol consumer' fixed-ports
row 'The functional tests of sarama' "${suite[@]}"
step sarama ' passed, ' scripts/clients-test fixed-ports

row 'KafkaJS, Flink, Spark, and third-party clients of schemas, views, tables and the HTTP API'
step kafkajs . scripts/kafkajs-test fixed-ports
step flink '^passed' scripts/flink-test
step spark '^passed' scripts/spark-test
step schema-clients . scripts/schemas-test fixed-ports
step view-clients '^The view sent|FAILED' 'scripts/views-test 3' fixed-ports
step table-readers . scripts/tables-test
step openapi . scripts/openapi-test fixed-ports

row 'Connections, partitions, groups and all else that clients create, up to [their limits](bounds.md) on a 256 MB heap' '# passed' loads
step crowds-1 ' passed, ' "scripts/crowd-test $classes"
step crowds-3 ' passed, ' \
  "scripts/crowd-test --nodes 3 --together --only offsets,slow-tls-consumers,large-requests,busy-partitions,producers $classes"

row "Installation: the README's commands, the release files, the Debian package under systemd, and the Helm chart"
step readme-tarball '^passed' 'scripts/readme-test "$TARBALL" target/millrace.jar'
step readme-clone '^passed' 'scripts/readme-test "file://$PWD"'
step release '^(passed|FAILED)' scripts/release-test
step systemd '^(passed|FAILED)' scripts/systemd-test
step helm . 'scripts/helm-test --jar target/millrace.jar'

row '[Benchmarks](../reference/figures.md) beside Kafka, on one broker and on three' '# rows' loads
# The options are those of the published figures, with one round instead of three.
step benchmark-1 ' done with ' 'bin/benchmark --warmup 18 --seconds 5' benchmark
step benchmark-3 ' done with ' 'bin/benchmark --nodes 3 --warmup 30 --seconds 5' benchmark
step benchmark-tasks '^done with ' 'bin/benchmark --tasks' benchmark
