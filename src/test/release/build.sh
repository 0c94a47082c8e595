# Prepares the copy of the commit in which the steps run. There is one jar for each state of the product code, so a fix to a test
# keeps the jar, and a change to the manual builds nothing.
# shellcheck disable=SC2154,SC2034 # Shares its variables with bin/release-check.

checksum() {
  sha256sum | cut -c1-8
}

product=$(git ls-tree "$commit" pom.xml .mvn LICENSE src/main src/package conf charts docker bin/{millrace,build.sh,share-classes} | checksum)
artifacts=$work/product-$product
tree=$work/tree-$product-$(git ls-tree "$commit" bin scripts src/test | checksum)

maven() {
  echo "release-check: mvn $* ..."
  (cd "$tree" && mvn -q -B -ntp "$@") || fail 'the build failed. See the Maven output above.'
}

check_out() {
  local cache
  [ -d "$tree/.git" ] || git clone -q --shared --no-checkout "$root" "$tree"
  git -C "$tree" checkout -q --force --detach "$commit"
  for cache in peers versions clients librdkafka conda fuzz systemd benchmark-plots; do
    mkdir -p "$root/target/$cache" "$tree/target"
    [ -L "$tree/target/$cache" ] || ln -s "$root/target/$cache" "$tree/target/$cache"
  done
}

provide_jar() {
  local jar=$given_jar
  if [ ! -d "$artifacts" ]; then
    if [ -z "$jar" ]; then
      maven -Ppackages,notices -DskipTests package
      jar=$tree/target/millrace.jar
    fi
    # A jar stores the names of its entries uncompressed.
    grep -qaF META-INF/third-party/millrace.cdx.json "$jar" ||
      fail "$jar has no SBOM. Build it with -Ppackages,notices, and not in Maven's offline mode."
    mkdir -p "$artifacts.new"
    cp "$jar" "$artifacts.new/millrace.jar"
    find "${jar%/*}" -maxdepth 1 -name 'millrace-*.tar.gz' | sort -V | tail -n 1 | xargs -I{} cp {} "$artifacts.new/millrace.tar.gz"
    mv "$artifacts.new" "$artifacts"
  fi
  [ -z "$jar" ] || cmp -s "$jar" "$artifacts/millrace.jar" ||
    fail "$jar differs from the jar of earlier steps. Omit --jar to continue with that one, or delete $artifacts."
  # The copy is newer than the sources, so bin/millrace does not rebuild it.
  cmp -s "$artifacts/millrace.jar" "$tree/target/millrace.jar" || cp --remove-destination "$artifacts/millrace.jar" "$tree/target"
  jar_checksum=$(checksum <"$artifacts/millrace.jar")
}

provide_classes() {
  local entries=() entry copy
  for entry in "${given_classes[@]}"; do
    if [ -d "$entry" ]; then
      copy=$(mktemp -d "$tree/target/classes.XXXXXX")
      cp -r "$entry/." "$copy"
      entry=$copy
    fi
    entries+=("$entry")
  done
  if [ ${#entries[@]} = 0 ]; then
    maven test-compile dependency:build-classpath -Dmdep.outputFile=target/libraries.cp
    maven -f src/test/peers/pom.xml package
    entries=("$tree/target/test-classes" "$tree/target/classes" "$(<"$tree/target/libraries.cp")")
  fi
  (IFS=: && echo "${entries[*]}") >"$tree/target/release.cp"
}

prepare() {
  [ -z "$(git status --porcelain -- pom.xml bin scripts conf charts docker src ':!src/site')" ] ||
    fail 'the code has uncommitted changes. Commit them, because each result names a commit.'
  {
    flock 9
    check_out
    provide_jar
    [ -f "$tree/target/release.cp" ] || provide_classes
  } 9>"$work/locks/build"
  CP=$(<"$tree/target/release.cp")
  export CP BENCHMARK_CLASSPATH=$CP TARBALL=$artifacts/millrace.tar.gz
}
