# Sourced by bin/millrace in a source tree: builds the jar when it is missing or older than the sources.
# shellcheck disable=SC2154 # bin/millrace sets home, jar and java.

is_stale() {
  [ ! -f "$jar" ] || [ -n "$(find "$home/pom.xml" "$home/src/main" -newer "$jar" -print -quit 2>/dev/null)" ]
}

# Prints the JDK of a java binary. The launchers of macOS and the shims of version managers are not inside it.
home_of() {
  local real
  real=$(readlink -f "$1")
  if [ -r "${real%/*/*}/release" ]; then
    echo "${real%/*/*}"
  else
    java_property "$1" java.home
  fi
}

build() {
  command -v mvn >/dev/null || fail "cannot build the jar: Maven (mvn) was not found on the PATH." \
    "Install Maven 3.10 or later from https://maven.apache.org."
  local jdk
  jdk=$(home_of "$java")
  [ -x "$jdk/bin/javac" ] || fail "cannot build the jar: $java is not part of a JDK." \
    "Set JAVA_HOME to one, or install one, for example with: apt-get install openjdk-25-jdk-headless"
  echo "millrace: building target/millrace.jar (the first build takes about a minute) ..." >&2
  # Without jansi.noreset, Debian's Maven prints escape codes even in batch mode.
  (cd "$home" && JAVA_HOME=$jdk MAVEN_OPTS="-Djansi.noreset=true ${MAVEN_OPTS:-}" mvn -q -B -ntp -Dmaven.test.skip=true -Dquick package) >&2 ||
    fail "the build failed. See the Maven output above."
  touch "$jar"
}

if is_stale; then
  build
fi
