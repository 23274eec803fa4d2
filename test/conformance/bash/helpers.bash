# What the suite's tests expect of their machine. Two of its Python programs are functions here.

SH=bash
export TMP=$PWD

# Prints its arguments as a list of Python.
argv.py() {
  local _word _list=
  for _word in "$@"; do
    _word=${_word//\\/\\\\}
    _word=${_word//$'\n'/\\n}
    _word=${_word//$'\t'/\\t}
    _word=${_word//$'\r'/\\r}
    if [[ $_word == *\'* && $_word != *\"* ]]; then
      _list+=", \"$_word\""
    else
      _list+=", '${_word//\'/\\\'}'"
    fi
  done
  printf '[%s]\n' "${_list#, }"
}

printenv.py() {
  local _name
  for _name in "$@"; do printenv "$_name" || echo None; done
}

export -f argv.py printenv.py
