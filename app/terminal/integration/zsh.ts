import { shellQuote } from '../../shared/shell-quote.ts';
import { GUARDED_COMMANDS, GUARDED_VARIABLES, SCRIPT_HEADER } from './guarded.ts';
import { PLAIN_NAME_FUNCTION } from './plain-name.ts';
import { GUARDED_VALUES, POSIX_FUNCTIONS } from './posix.ts';

/** Not a function: `typeset` in the user's file would become local. The file may move ZDOTDIR for the next one. */
const readUserFile = (name: string): string => `
ZDOTDIR=\${ORRERY_USER_ZDOTDIR:-$HOME}
[[ -z \${ORRERY_SKIP_STARTUP-} && -f $ZDOTDIR/${name} ]] && . "$ZDOTDIR/${name}"
ORRERY_USER_ZDOTDIR=\${ZDOTDIR-}
export ZDOTDIR=$ORRERY_ZDOTDIR
`;

/** Expands to all that the guard restores. Comparing it is much faster than restoring. */
const GUARDED_STATE = ['${PATH-}', GUARDED_VALUES, ...GUARDED_COMMANDS.map((name) => `\${functions[${name}]-}`)].join(
  ':',
);

const HOOKS = `${PLAIN_NAME_FUNCTION}
__orrery_shell=zsh __orrery_prefix= __orrery_state=

# Puts our hooks around the user's, again and again: plug-ins add theirs late.
__orrery_install() {
  emulate -L zsh
  if (( $+functions[precmd] )); then
    functions[_orrery_user_precmd]=$functions[precmd]
    unfunction precmd
    precmd_functions=(_orrery_user_precmd \${precmd_functions:#_orrery_user_precmd})
  fi
  precmd_functions=(__orrery_after_command \${precmd_functions:#__orrery_*} __orrery_prompt)
  preexec_functions=(\${preexec_functions:#__orrery_*} __orrery_before_command)
  chpwd_functions=(\${chpwd_functions:#__orrery_*} __orrery_after_cd)
}

__orrery_after_cd() {
  __orrery_adopt
  __orrery_restore
}

# The trap runs after each statement, because zsh runs none between "source FILE" and "&& kubectl". Only a trap that is
# a function keeps $pipestatus.
__orrery_watch_statements() {
  setopt local_options no_local_traps
  TRAPDEBUG() { [[ "${GUARDED_STATE}" == "$__orrery_state" ]] || __orrery_after_statement || :; }
}

__orrery_after_statement() {
  emulate -L zsh
  case $ZSH_EVAL_CONTEXT in
    *:file:*) [[ $__orrery_typed != *'export KUBECONFIG='* ]] || { __orrery_restore_path; return } ;;
    # Two of these functions are the trap's. The other may have been called as "KUBECONFIG=… name".
    *:shfunc*:shfunc*:shfunc) __orrery_restore_path; return ;;
    *) __orrery_adopt ;;
  esac
  __orrery_restore
  __orrery_state="${GUARDED_STATE}"
}

__orrery_before_command() {
  __orrery_install
  __orrery_note_typed "$3"
  __orrery_restore
  __orrery_mark_text 'E;' "$1"
  __orrery_mark C
  __orrery_running=1 __orrery_state="${GUARDED_STATE}"
  __orrery_watch_statements
}

__orrery_after_command() {
  __orrery_mark "D;$?"
  trap - DEBUG
  __orrery_adopt
  __orrery_restore
  __orrery_before_prompt_hooks
}

__orrery_prompt() {
  __orrery_install
  __orrery_report
  local end=$'%{\\e]633;B;'$ORRERY_NONCE$'\\a%}'
  PS1=\${\${PS1#"$__orrery_prefix"}%"$end"}
  # Through psvar a cluster's name stays text, even with PROMPT_SUBST.
  psvar[9]=$__orrery_label
  __orrery_find_plain_name
  psvar[8]=$__orrery_plain_name
  __orrery_prefix='%(9V.%B%F{yellow}%9v%f%b .)'
  PS1=$__orrery_prefix$PS1$end
}
`;

const ZSHENV = `${SCRIPT_HEADER}
if [[ -o interactive ]]; then
${POSIX_FUNCTIONS}
# Functions keep the options with which emulate defines them, so "set -x" does not trace these.
emulate zsh +o xtrace -c ${shellQuote(HOOKS)}
# Some themes draw a prompt while the start-up files still run.
__orrery_write_report zsh
else
  __orrery_inherited=$(typeset -p ${GUARDED_VARIABLES.join(' ')} 2>/dev/null)
fi
${readUserFile('.zshenv')}
# A script stays on the cluster of the shell that started it.
if [[ ! -o interactive ]]; then
  unset ${GUARDED_VARIABLES.join(' ')}
  eval "$__orrery_inherited"
  path=("$ORRERY_BIN" $path)
fi
`;

const ZSHRC = `${SCRIPT_HEADER}
PS1='%(8V.%8v.%1~) %B%F{blue}$%f%b '
${readUserFile('.zshrc')}
${readUserFile('.zlogin')}
__orrery_finish_startup
HISTFILE=$ORRERY_HISTORY.zsh HISTSIZE=2000 SAVEHIST=2000
setopt inc_append_history interactive_comments no_debug_before_cmd
bindkey -M emacs '\\e[24~' kill-buffer
bindkey -M viins '\\e[24~' kill-buffer
bindkey -M vicmd '\\e[24~' vi-change-whole-line
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit -i -d "$ZDOTDIR/zcompdump" }
_orrery_kubectl() { eval "$(kubectl completion zsh)"; compdef _kubectl kubectl k; _kubectl "$@" }
_orrery_helm() { eval "$(helm completion zsh)"; _helm "$@" }
_orrery_lab() { compadd -- $(lab __complete "\${words[1,CURRENT]}" 2>/dev/null) || _files }
compdef _orrery_kubectl kubectl k
compdef _orrery_helm helm
compdef _orrery_lab lab
__orrery_install
[[ -z \${ZSH_EXECUTION_STRING-} ]] || __orrery_watch_statements
`;

/** The files of our ZDOTDIR, by name. */
export const ZSH_STARTUP: Readonly<Record<string, string>> = {
  '.zshenv': ZSHENV,
  '.zprofile': `${SCRIPT_HEADER}${readUserFile('.zprofile')}`,
  '.zshrc': ZSHRC,
};
