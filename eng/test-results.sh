# shellcheck shell=bash
# Reads what xunit's runner writes. Plain sed and awk, for a machine may have nothing else.

# results XML…: each test as RESULT, METHOD, NAME, REASON (of a skip, the start of a failure's message, or else its first warning) and
# TRAITS (;NAME=VALUE;…;), separated by tabs.
results() {
  # The sed of macOS takes a line break in a replacement only as a backslash and the break itself.
  local break=$'\\\n'
  cat "$@" 2>/dev/null | tr '\n\t' '  ' | sed "s/<test /$break&/g; s/<\/collection>/$break/g" | awk -v OFS='\t' '
    function value(tag, key) {
      if (!match(tag, " " key "=\"[^\"]*\"")) return ""
      return substr(tag, RSTART + length(key) + 3, RLENGTH - length(key) - 4)
    }
    function plain(text) {
      gsub(/&quot;/, "\"", text); gsub(/&apos;/, "\047", text); gsub(/&lt;/, "<", text); gsub(/&gt;/, ">", text); gsub(/&amp;/, "\\&", text)
      return text
    }
    function content(element,    from, text) {
      if (!(from = index($0, "<" element ">"))) return ""
      from += length(element) + 2
      text = substr($0, from, index($0, "</" element ">") - from)
      sub(/^<!\[CDATA\[/, "", text); sub(/\]\]>$/, "", text)
      return text
    }
    # Some awks count bytes, so a cut inside a word could split a character.
    function first_words(text) {
      if (length(text) <= 400) return text
      text = substr(text, 1, 400)
      sub(/[^ ]*$/, "...", text)
      return text
    }
    function traits(    count, tags, i, text) {
      count = split(content("traits"), tags, "<trait")
      for (i = 2; i <= count; i++) text = text ";" value(tags[i], "name") "=" value(tags[i], "value")
      return text ";"
    }
    /^<test / {
      tag = substr($0, 1, index($0, ">")); reason = content("reason")
      if (reason == "") reason = first_words(content("message"))
      if (reason == "") reason = content("warning")
      print value(tag, "result"), value(tag, "type") "." value(tag, "method"), plain(value(tag, "name")), plain(reason), traits()
    }'
}

# fixture_errors XML…: how many errors happened outside of tests, as in the clean-up of a fixture.
fixture_errors() {
  cat "$@" 2>/dev/null | grep -o '<assembly [^>]*>' | grep -o ' errors="[0-9]*"' | tr -dc '0-9\n' | awk '{ n += $1 } END { print n + 0 }'
}

# repeatable <RESULTS: the methods that failed and have the trait SecondTry.
repeatable() { awk -F '\t' '$1 == "Fail" && index($5, ";SecondTry=") { print $2 }' | sort -u; }

# entries FILE: its lines without comments and empty lines.
entries() { grep -vE '^(#|[[:space:]]*$)' "$1"; }

# unexpected_skips FILE <RESULTS: the results, with "Unexpected" for each skip whose reason contains no entry of the file, or one that
# more skips contain than its "at most N: " allows.
unexpected_skips() {
  EXPECTED=$(entries "$1") awk -F '\t' -v OFS='\t' '
    BEGIN {
      count = split(ENVIRON["EXPECTED"], expected, "\n")
      for (i = 1; i <= count; i++) {
        if (!match(expected[i], /^at most [0-9]+: /)) continue
        limit[i] = substr(expected[i], 9, RLENGTH - 10) + 0
        expected[i] = substr(expected[i], RLENGTH + 1)
      }
    }
    { line[NR] = $0 }
    $1 == "Skip" { for (i = 1; i <= count; i++) if (index($4, expected[i])) { entry[NR] = i; skips[i]++; break } }
    END {
      for (n = 1; n <= NR; n++) {
        i = entry[n]
        if (!i || (i in limit && skips[i] > limit[i])) sub(/^Skip/, "Unexpected", line[n])
        print line[n]
      }
    }'
}

# merged FIRST AGAIN: the results of the run, and of the second try of what had failed, as one. A method that failed and passes alone counts as passed
# and is named with "Alone"; one that fails again, or is only skipped, stays failed.
merged() {
  awk -F '\t' -v OFS='\t' -v again="$2" '
    BEGIN {
      while ((getline line < again) > 0) {
        split(line, f, FS)
        if (f[1] == "Pass") passed[f[2]] = 1
        if (f[1] == "Fail") failed[f[2]] = 1
      }
    }
    $1 == "Fail" && passed[$2] && !failed[$2] { $1 = "Alone" }
    { print }' "$1"
}

# running LOG: names of the tests that have begun and not ended.
running() {
  grep -aE '\[(STARTING|FINISHED)\]' "$1" | awk '
    / \[STARTING\]$/ { sub(/ \[STARTING\]$/, ""); sub(/^.*    /, ""); began[$0]++; next }
    { for (name in began) if (index($0, name " [FINISHED]")) { if (!--began[name]) delete began[name]; next } }
    END { for (name in began) print name }' | sort
}

# longest_minutes LOG: the longest time that the runner's -longRunning has reported for a test, as in "Elapsed: 00:25:00".
# The runner times all rows together if a theory lists them only when it runs, so each finished row restarts the count.
longest_minutes() {
  LC_ALL=C awk -F '[: ]' '
    /\[Long Running Test\]/ {
      split($0, quoted, "\047")
      name = quoted[2]
      elapsed[name] = 60 * $(NF - 2) + $(NF - 1)
      if (elapsed[name] - earlier_rows[name] > max) max = elapsed[name] - earlier_rows[name]
    }
    /\[FINISHED\]/ {
      name = $0
      gsub(/^ +|\(.*/, "", name)
      if (name in elapsed) earlier_rows[name] = elapsed[name]
    }
    END { print max + 0 }' "$1"
}

# failures LOG: the first 40 lines of each failure's report. After ten failures, only their names.
failures() {
  LC_ALL=C awk '
    /\[(STARTING|FINISHED|SKIP)\]|^ *Finished: / { left = 0 }
    /\[FAIL\]|\[FATAL|Cleanup Failure/ { left = ++count <= 10 ? 40 : 1 }
    left > 0 { print; left-- }' "$1"
}
