# The steps of bin/release-check: step NAME SUMMARY COMMAND [LOCK]
#
# The last line of the log that matches SUMMARY goes into the table. COMMAND must not build target/millrace.jar or contain a "|".
# It gets the test class path in CP and BENCHMARK_CLASSPATH. Steps with the same LOCK do not run at the same time.
#
# "uses" lists what the step above it depends on: product code, scripts and test code. When a suite starts to use another package or
# feature, add it there. A path that this file does not name, such as pom.xml, the package common or a new package, affects every step.
# shellcheck disable=SC2016 # The commands are expanded when they run.

classes='--class-path "$CP"'
main=src/main/java/io/millrace
tests=src/test/java/io/millrace

# What every broker runs. Of a feature that a step does not turn on, that is only the wiring.
broker=("$main"/{log,filter,security,metadata,cluster,partition,coordinator,monitoring,kafka,http,server,cli/{client,start,terminal}}
  "$main"/feature/{queues,'*Feature.java','*Wiring.java'} conf/millrace.properties bin/{millrace,share-classes} scripts/need.sh)
features=("$main"/feature/{balancer,iceberg,mirror,resources,schedules,schemas,search,tiering,views})
cli=("$main"/cli/{acl,activity,bench,cluster,completion,config,csv,debug,group,profile,quota,records,resize,role,topic,transaction,user})
# A suite in src/test/java is a program that does not use the JUnit classes beside it.
suite=("${broker[@]}" "$tests/testkit" src/test/resources/logback-test.xml ":!$tests/*Test.java" ":!$tests/*IT.java")
faults=("${suite[@]}" "${features[@]}" "$tests"/{fault,feature/{iceberg,queues,schedules,tiering}}
  src/test/peers/{pom.xml,iceberg,s3proxy,streams})

readme=("${broker[@]}" "${cli[@]}" "$main/feature/search" README.md bin/build.sh scripts/readme-test src/package conf)
step readme-tarball '^passed' 'scripts/readme-test "$TARBALL" target/millrace.jar'
uses "${readme[@]}"
step readme-clone '^passed' 'scripts/readme-test "file://$PWD"'
uses "${readme[@]}"

# A clone builds the packages and the unit tests. The brokers of the integration tests run the jar of the release.
step tests '^Total: ' \
  'rm -rf target/long && git clone -q . target/long && target/long/bin/test --long "-Dmillrace.it.jar=$PWD/target/millrace.jar"' fixed-ports
# That step depends on everything, because tests also read the manual. These paths affect no other step, unless it uses them.
known docs {ARCHITECTURE,CHANGELOG,CONTRIBUTING,SECURITY}.md src/site src/main/resources/console "$main/MillraceExtension.java" .ci .dockerignore \
  bin/{test,release-check} scripts/{arm64-test,rotation.sh,lint-scripts,record-contract,dashboards-test} src/test/release/{changes,results,self-test,steps,verdicts-test}.sh \
  src/test/{lint,resources,peers/{clients-2.1,duckdb,issuer,junit,tools}} "$tests"/{'*Test.java','*IT.java'} \
  "$tests"/{architecture,bench,cli,cluster,common,console,contract,coordinator,filter,http,interleaving,interop,kafka,log,metadata} \
  "$tests"/{monitoring,packages,partition,security,server,upgrade,worlds,feature/{mirror,resources,schemas,search}} \
  examples .github bin/release scripts/{examples-test,languages-test,testing-benchmark,dev-broker.sh} "$tests/feature/testing"

step simulation '^(PASSED|FAILED): ' "scripts/simulate --seeds 100000 --processes 2 $classes"
uses "${suite[@]}" "$main/feature/balancer" scripts/simulate "$tests"/{simulation,feature/balancer}
step differential '^Seeds from' "scripts/differential-test --for 1h $classes"
uses "${suite[@]}" scripts/differential-test "$tests/differential" src/test/peers/{pom.xml,kafka}
step model '^(PASSED|FAILED): ' "scripts/model-test --for 30m $classes"
uses "${suite[@]}" "${features[@]}" scripts/model-test "$tests/model" src/test/peers/{pom.xml,iceberg,s3proxy}

for file in $(git grep -l 'FuzzTest extends FuzzTarget' HEAD -- src/test/java | awk -F/ '{ print $NF, $0 }' | sort | cut -d: -f2); do
  target=$(basename "$file" FuzzTest.java)
  step "fuzz-$target" ' edges covered' "scripts/fuzz --only $target $classes"
  fuzz=(scripts/fuzz src/test/fuzz "${file%/*}" "$tests"/{fuzz,simulation/disk,testkit})
  case $target in
    Csv) uses "${fuzz[@]}" "$main"/cli/{csv,terminal} ;;
    MetadataLog | QuorumMessage) uses "${fuzz[@]}" "$main"/{metadata,security} ;;
    Proto) uses "${fuzz[@]}" "$main"/{feature/schemas,filter,log} src/test/resources/io/millrace/feature/schemas ;;
    RecordBatch | Wal) uses "${fuzz[@]}" "$main/log" ;;
    ReplicaMessage) uses "${fuzz[@]}" "$main"/{log,metadata,partition,security} ;;
  esac
done

for version in c89690e d49f4ab9 51feb6b2; do
  step "upgrade-$version" 'records acknowledged' "scripts/upgrade-test $classes $version"
  uses "${faults[@]}" "${cli[@]}" scripts/upgrade-test
done
for nodes in 1 3; do
  step "rollback-$nodes" 'records acknowledged' "scripts/upgrade-test $classes 7161c04f $nodes rollback"
  uses "${faults[@]}" "${cli[@]}" "$main/feature" "$tests/upgrade" scripts/upgrade-test
done
for version in 3ccd9509 fd2b3629 7161c04f; do
  step "upgrade-$version" 'records acknowledged' "scripts/upgrade-test $classes $version 3 rolling"
  uses "${faults[@]}" "${cli[@]}" scripts/upgrade-test
done

step kafka ' passed, ' scripts/kafka-test
uses "${broker[@]}" scripts/{kafka-test,verdicts.sh} src/test/kafka-suite
step librdkafka ' passed, ' scripts/librdkafka-test fixed-ports
uses "${broker[@]}" scripts/{librdkafka-test,nodes.sh,verdicts.sh}
step librdkafka-cluster ' passed, ' 'scripts/librdkafka-test --nodes 3 --protocol consumer' fixed-ports
uses "${broker[@]}" scripts/{librdkafka-test,nodes.sh,verdicts.sh}
step sarama ' passed, ' scripts/clients-test fixed-ports
uses "${broker[@]}" scripts/{clients-test,nodes.sh,verdicts.sh}
step kafkajs . scripts/kafkajs-test fixed-ports
uses "${broker[@]}" "$main/cli/user" scripts/{kafkajs-test,nodes.sh} src/test/clients/kafkajs.js
step schema-clients . scripts/schemas-test fixed-ports
uses "${broker[@]}" "$main/feature/schemas" scripts/{schemas-test,nodes.sh} src/test/clients/{schemas.js,schemas.py,decoding.js}
step view-clients '^The view sent|FAILED' 'scripts/views-test 3' fixed-ports
uses "${broker[@]}" "${cli[@]}" "$main/feature/views" scripts/{views-test,nodes.sh} src/test/clients/views
step openapi . scripts/openapi-test fixed-ports
uses "${broker[@]}" "${features[@]}" scripts/{openapi-test,nodes.sh} src/test/clients/openapi.mts
step flink '^passed' scripts/flink-test
uses "${broker[@]}" scripts/flink-test src/test/peers/{pom.xml,flink}
step spark '^passed' scripts/spark-test
uses "${broker[@]}" "$main"/feature/{iceberg,schemas} scripts/spark-test src/test/peers/{pom.xml,spark}
step table-readers . scripts/tables-test
uses "${broker[@]}" "$main"/feature/{iceberg,schemas} src/main/resources/console/pages/table-engines.js scripts/tables-test src/test/peers/tables
step helm . 'scripts/helm-test --jar target/millrace.jar'
uses "${broker[@]}" "${features[@]}" "${cli[@]}" scripts/helm-test src/test/helm charts conf docker

step group-health ' groups, ' "scripts/health-test --nodes 3 $classes"
uses "${suite[@]}" "$main/cli/group" scripts/health-test "$tests/interop/health"
step key-ordering 'leader kills' 'scripts/key-ordering-test failover'
uses "${suite[@]}" scripts/key-ordering-test "$tests/feature/queues"
crowds=("${suite[@]}" "${features[@]}" scripts/crowd-test "$tests"/{crowd,feature/{queues,schedules,views}})
step crowds-1 ' passed, ' "scripts/crowd-test $classes"
uses "${crowds[@]}"
step crowds-3 ' passed, ' \
  "scripts/crowd-test --nodes 3 --together --only offsets,slow-tls-consumers,large-requests,busy-partitions,producers $classes"
uses "${crowds[@]}"

step power-cuts-1 '^(PASSED|FAILED): ' \
  'java -Xmx512m -Djava.nio.file.spi.DefaultFileSystemProvider=io.millrace.fault.power.DiaryProvider -cp "$CP" io.millrace.fault.PowerCuts "$(mktemp -d)" 300 1'
uses "${faults[@]}"
step power-cuts-3 '^acknowledged ' "scripts/fault-test --for 12m --only power-one,power-all,power-truncated,power-truncated-all $classes"
uses "${faults[@]}" scripts/fault-test
step failover '^saturation: ' "scripts/fault-test --for 10m --only failover,saturation $classes"
uses "${faults[@]}" scripts/fault-test
# The balancer needs more brokers than replicas. The operator actions check placements that it would change.
step faults '^acknowledged ' "scripts/fault-test --for 90m --nodes 4 --set balance=on --features --slower 10 --slack 2 $classes"
uses "${faults[@]}" scripts/fault-test
step operator-actions '^acknowledged ' "scripts/fault-test --for 30m --only operator --features --slower 10 --slack 2 $classes"
uses "${faults[@]}" "${cli[@]}" scripts/fault-test

# The features have hooks in the produce and fetch paths, which cost time even when they are off.
benchmark=("${suite[@]}" "${features[@]}" "$main/cli/bench" bin/benchmark "$tests/bench" src/test/c src/test/peers/{pom.xml,kafka})
step benchmark-1 ' done with ' bin/benchmark benchmark
uses "${benchmark[@]}"
step benchmark-3 ' done with ' 'bin/benchmark --nodes 3' benchmark
uses "${benchmark[@]}"
