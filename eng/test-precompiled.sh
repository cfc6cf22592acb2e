# shellcheck shell=bash
# Sourced by .ci/run. The tests start dozens of servers and hundreds of commands, and each spends most of its CPU time in the JIT compiler.

# Puts the package's assemblies, which are the same code compiled ahead of time, in place of those in the build's output folders.
# The next build puts the plain ones back.
use_precompiled_assemblies() {
  local assembly copy
  # Ours and the large libraries, of which Directory.Packages.props gives every project the same version.
  for assembly in src/KafkaQuiz.Cli/obj/compiled/{KafkaQuiz.,kafkaquiz,Microsoft.EntityFrameworkCore,Npgsql,Markdig,YamlDotNet}*.dll; do
    for copy in {src/KafkaQuiz.{Web,Cli},eng/load,tests/*}/bin/Release/net10.0/"${assembly##*/}"; do
      if [ -f "$copy" ]; then cp "$assembly" "$copy"; fi
    done
  done
}
