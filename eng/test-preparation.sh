# shellcheck shell=bash
# Sourced by .ci/run: everything that the tests need, from the one build of the run. Sets "lint" and "packaging" to 0 if they succeeded.
# shellcheck disable=SC2034 # .ci/run reads them

prepare_tests() { # the first part to run; the linters belong to the gate
  local builder linter=""
  [ -z "${KAFKA_HOME:-}" ] && [ -d ../shared/kafka ] && KAFKA_HOME=$(readlink -f ../shared/kafka) && export KAFKA_HOME

  # Installing, linting and packing each leave a core idle, so two steps run side by side.
  build_for_tests &
  builder=$!
  . eng/test-tools.sh
  wait "$builder"
  # This does nothing, unless the first build lacked a program that is installed by now.
  build_for_tests || exit 1

  lint=0 packaging=0
  if [ "$1" = gate ]; then
    eng/lint.sh &
    linter=$!
  fi
  export KAFKAQUIZ_TEST_PACKAGES=$PWD/artifacts/packages
  pack "$KAFKAQUIZ_TEST_PACKAGES" || packaging=1
  [ -z "$linter" ] || wait "$linter" || lint=1
  [ "$packaging" = 1 ] || use_precompiled_assemblies
  echo "Prepared the tests in $SECONDS s."
}

prepare_conformance() { # parts…
  . eng/test-conformance.sh
  case " $* " in *" EndToEnd "*) prepare_archives && use_precompiled_assemblies || packaging=1 ;; esac
}

# With 256 MiB between collections, the compiler spends less time on them.
build_for_tests() { DOTNET_GCgen0size=10000000 build_with_analyzers; }

# The archives are tried in namespaces, which a container may forbid. Their tests are then skipped.
prepare_archives() {
  unshare --mount --net true 2>/dev/null || return 0
  eng/release.sh --archives || return
  export KAFKAQUIZ_TEST_ROOTS=/var/cache/kafkaquiz/roots
  bash -ec '. eng/archives/roots.sh; make_roots'
}

# The tests start dozens of servers and hundreds of commands, and each spends most of its CPU time in the JIT compiler. This puts the
# package's assemblies, which are the same code compiled ahead of time, in place of those in the build's output folders.
# The next build puts the plain ones back.
use_precompiled_assemblies() {
  local assembly copy
  # Ours and the large libraries, of which Directory.Packages.props gives every project the same version.
  for assembly in src/KafkaQuiz.Cli/obj/compiled/{KafkaQuiz.,kafkaquiz,Microsoft.EntityFrameworkCore,Npgsql,Markdig,YamlDotNet}*.dll; do
    for copy in {src/KafkaQuiz.{Web,Cli},eng/load,tests/*}/bin/Release/net11.0/"${assembly##*/}"; do
      if [ -f "$copy" ]; then cp "$assembly" "$copy"; fi
    done
  done
}
