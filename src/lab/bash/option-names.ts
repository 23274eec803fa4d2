// The names of the options of `set` and `shopt`.

/** The letters of `set`, in the order of `$-`. */
export const optionLetters: ReadonlyMap<string, string> = new Map(
  Object.entries({
    a: 'allexport',
    b: 'notify',
    e: 'errexit',
    f: 'noglob',
    h: 'hashall',
    k: 'keyword',
    m: 'monitor',
    n: 'noexec',
    p: 'privileged',
    t: 'onecmd',
    u: 'nounset',
    v: 'verbose',
    x: 'xtrace',
    B: 'braceexpand',
    C: 'noclobber',
    E: 'errtrace',
    H: 'histexpand',
    P: 'physical',
    T: 'functrace',
  }),
);

function sorted(names: string): readonly string[] {
  return names.split(/\s+/).sort((a, b) => (a < b ? -1 : 1));
}

export const setOptions = sorted(
  `${[...optionLetters.values()].join(' ')} emacs history ignoreeof interactive-comments nolog pipefail posix vi`,
);

const shoptDefaults = `checkwinsize cmdhist complete_fullquote extquote force_fignore globasciiranges globskipdots
  hostcomplete interactive_comments patsub_replacement progcomp promptvars sourcepath`;
const shoptNotSimulated = `assoc_expand_once cdable_vars compat31 compat32 compat40 compat41 compat42 compat43 compat44
  extdebug localvar_inherit localvar_unset varredir_close`;

export const shoptOptions = sorted(
  `${shoptDefaults} ${shoptNotSimulated} autocd cdspell checkhash checkjobs direxpand dirspell dotglob execfail
  expand_aliases extglob failglob globstar gnu_errfmt histappend histreedit histverify huponexit inherit_errexit lastpipe
  lithist login_shell mailwarn no_empty_cmd_completion nocaseglob nocasematch noexpand_translation nullglob
  progcomp_alias restricted_shell shift_verbose xpg_echo`,
);

export const defaultOptions = sorted(`braceexpand hashall interactive-comments ${shoptDefaults}`);

/** They would change what a script does, and have no effect here. */
export const optionsNotSimulated = sorted(`keyword onecmd posix ${shoptNotSimulated}`);
