import {
  BASH_HOOK,
  DEFAULT_DATA_FOLDERS,
  FISH_DATA_FOLDER,
  GUARDED_COMMANDS,
  GUARDED_VARIABLES,
  RESET_NOTICE,
  RESTORED_NOTICE,
} from './guarded.ts';

const variables = GUARDED_VARIABLES.join(' ');
const commands = GUARDED_COMMANDS.join(' ');

/** Expands to the values of the guarded variables. Comparing it is much faster than restoring them. */
export const GUARDED_VALUES = GUARDED_VARIABLES.map((name) => `\${${name}-}`).join(':');

/** Rule 6 of the guard for zsh and fish, in plain sh. */
export const RESTORE_HOOKS = `if [ "\${ZDOTDIR-}" != "$ORRERY_ZDOTDIR" ]; then export ORRERY_USER_ZDOTDIR="\${ZDOTDIR-}" ZDOTDIR="$ORRERY_ZDOTDIR"; fi
  case :\${XDG_DATA_DIRS-}: in
    *":$ORRERY_SHELL_FILES/${FISH_DATA_FOLDER}:"*) ;;
    *) export XDG_DATA_DIRS="$ORRERY_SHELL_FILES/${FISH_DATA_FOLDER}:\${XDG_DATA_DIRS:-${DEFAULT_DATA_FOLDERS}}" ;;
  esac`;

/** Functions that bash 3.2 and zsh share. They are defined before the user's files, so that no alias expands in them. */
export const POSIX_FUNCTIONS = `
__orrery_folder=$PWD __orrery_aliases= __orrery_typed= __orrery_running= __orrery_label= __orrery_values=
export ORRERY_STARTING=1

__orrery_mark() { builtin printf '\\033]633;%s;%s\\007' "$1" "$ORRERY_NONCE"; }

__orrery_mark_text() {
  # screen would print the end of a long mark.
  [ -z "\${STY-}" ] || return 0
  local text="$2" backslash='\\'
  text=\${text//"$backslash"/\\\\x5c}
  text=\${text//;/\\\\x3b}
  text=\${text//$'\\n'/\\\\x0a}
  __orrery_mark "$1\${text//[[:cntrl:]]/ }"
}

__orrery_restore_path() {
  case \${PATH-} in "$ORRERY_BIN":*) ;; *) export PATH="$ORRERY_BIN:\${PATH//"$ORRERY_BIN:"/}" ;; esac
}

__orrery_values_changed() { [[ "${GUARDED_VALUES}" != "$__orrery_values" ]]; }

__orrery_restore() {
  local name wanted found="\${KUBECONFIG:-$ORRERY_KEEP_KUBECONFIG}"
  if __orrery_values_changed; then
    for name in ${variables}; do
      eval "wanted=\\\${ORRERY_KEEP_$name-}"
      if [ -n "\${ZSH_VERSION-}" ]; then typeset -g +r "$name"; fi
      if [ -n "$wanted" ]; then export "$name=$wanted" || :; else unset "$name" || :; fi
    done 2>/dev/null
    __orrery_values="${GUARDED_VALUES}"
  fi
  if [ "\${KUBECONFIG-}" != "$ORRERY_KEEP_KUBECONFIG" ]; then
    # It is read-only, so the wrapper has to restore it.
    export ORRERY_STARTING=1
  elif [ -n "$__orrery_running" ] && [ "$found" != "$KUBECONFIG" ]; then
    if [ -d "\${ORRERY_REPORTS-}" ] && [ ! -s "$ORRERY_REPORTS/used-$ORRERY_NONCE" ]; then builtin echo '${RESTORED_NOTICE}'
    else builtin echo '${RESET_NOTICE}'; fi >/dev/tty
  fi
  __orrery_restore_path
  if [ -n "\${ZSH_VERSION-}" ]; then export PROMPT_COMMAND='${BASH_HOOK}'; fi
  __orrery_restore_commands
}

__orrery_restore_commands() {
  ${RESTORE_HOOKS}
  { unalias ${commands} || :; unset -f ${commands} || :; } 2>/dev/null
  # No hook runs between "PATH=…" and its command. These do not stay, because "kill $!" would not reach a function's program.
  case $__orrery_typed in *PATH=* | *'path=('*)
    for name in ${commands}; do eval "function $name { \\"\\$ORRERY_BIN/$name\\" \\"\\$@\\"; }"; done
  esac
  eval "$__orrery_aliases"
}

__orrery_write_report() {
  [ -z "\${ORRERY_REPORTS-}" ] || { builtin printf '%s\\n' "$@" >|"$ORRERY_REPORTS/$$"; } 2>/dev/null || :
}

__orrery_note_typed() {
  case $1 in *'exec '*) __orrery_write_report ;; esac
  __orrery_typed=$1
}

# Keeps what the last typed command set on purpose.
__orrery_adopt() {
  local name
  ! __orrery_values_changed || for name in ${variables}; do
    case $__orrery_typed in *"$name="* | *"$name+="* | *unset*"$name"*) eval "export ORRERY_KEEP_$name=\\"\\\${$name-}\\"" ;; esac
  done
  case $__orrery_typed in alias\\ * | unalias\\ *) __orrery_aliases=$(alias \${ZSH_VERSION:+-L} ${commands} 2>/dev/null || :) ;; esac
  export ORRERY_KEEP_KUBECONFIG="\${ORRERY_KEEP_KUBECONFIG:-$ORRERY_LAB_KUBECONFIG}"
}

__orrery_before_prompt_hooks() {
  __orrery_typed= __orrery_running=
  export ORRERY_STARTING=1
  [ ! -s "\${ORRERY_REPORTS-}/used-$ORRERY_NONCE" ] || : >|"$ORRERY_REPORTS/used-$ORRERY_NONCE"
}

__orrery_report() {
  local folder="$PWD" chosen=
  unset ORRERY_STARTING
  # A variable may have kept its value and lost its export.
  __orrery_values=
  __orrery_restore
  case $OSTYPE in msys* | cygwin*) folder=$(cygpath -w "$PWD") ;; esac
  __orrery_mark_text 'P;Cwd=' "$folder"
  if [ "$ORRERY_KEEP_KUBECONFIG" = "$ORRERY_LAB_KUBECONFIG" ]; then
    __orrery_label=\${ORRERY_CLUSTER-}
  else
    __orrery_label="kubeconfig:\${ORRERY_KEEP_KUBECONFIG##*/}"
    chosen=$ORRERY_KEEP_KUBECONFIG
  fi
  __orrery_mark_text 'P;Kubeconfig=' "$chosen"
  __orrery_write_report "$__orrery_shell" "$chosen"
  __orrery_mark A
}

# kubectl puts these options last. On Windows it runs Orrery's own diff, which has colours.
__orrery_color_diffs() {
  case \${OSTYPE-} in msys* | cygwin*) return 0 ;; esac
  if [ -z "\${KUBECTL_EXTERNAL_DIFF-}\${NO_COLOR-}" ] && command diff /dev/null /dev/null --color=auto 2>/dev/null; then
    export KUBECTL_EXTERNAL_DIFF='diff -u -N --color=auto'
  fi
}

# vim and "exec $SHELL" start bash by this path, which is seldom quoted.
__orrery_wrap_shell() {
  case \${ORRERY_REPORTS:+\${SHELL-}} in */bash) SHELL=$ORRERY_BIN/bash ;; *) return 0 ;; esac
  case $SHELL in *' '*) command ln -s "$SHELL" "$ORRERY_REPORTS/bash" 2>/dev/null || :; SHELL=$ORRERY_REPORTS/bash ;; esac
}

__orrery_finish_startup() {
  [ "$PWD" = "$__orrery_folder" ] || builtin cd "$__orrery_folder"
  [ "\${KUBE_EDITOR-}" = "\${ORRERY_KEEP_KUBE_EDITOR-}" ] || export ORRERY_STARTUP_KUBE_EDITOR="\${KUBE_EDITOR-}"
  export ORRERY_STARTUP_EDITOR="\${EDITOR-}"
  unset ORRERY_STARTING
  __orrery_restore
  __orrery_color_diffs
  __orrery_wrap_shell
  [ ! -f "$ORRERY_SHELL_FILES/bash-paths" ] || . "$ORRERY_SHELL_FILES/bash-paths"
  hash -r
}
`;
