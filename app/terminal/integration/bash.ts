import { BASH_HOOK, SCRIPT_HEADER } from './guarded.ts';
import { PLAIN_NAME_FUNCTION } from './plain-name.ts';
import { POSIX_FUNCTIONS } from './posix.ts';

const HOOKS = `${PLAIN_NAME_FUNCTION}
__orrery_shell=bash __orrery_hook=__orrery_prompt __orrery_user_hooks=: __orrery_first_hooks=
__orrery_after_prompt() { :; }
__orrery_end_row() { :; }
__orrery_return() { return "$1"; }

# Also runs after every "source", which may have replaced the hooks.
__orrery_install() {
  local IFS=$'\\n'
  local hooks="\${PROMPT_COMMAND[*]-}" ours='${BASH_HOOK}'
  if [ "$hooks" != "$ours" ]; then
    case $hooks in *"$ours"*) hooks=$__orrery_user_hooks$IFS$hooks ;; esac
    while [[ $hooks == *"$ours"* ]]; do hooks=\${hooks%%"$ours"*}:\${hooks#*"$ours"}; done
    __orrery_user_hooks=$hooks
  fi
  # bash exports no array.
  unset PROMPT_COMMAND
  export PROMPT_COMMAND="$ours"
  # With -T, functions and subshells run the traps too. Passing $_ last preserves it for the learner's command.
  set -T
  # In bash 3.2, any command in a trap overwrites PIPESTATUS, but "case" does not.
  trap 'case \${FUNCNAME:+\${PATH-}} in "$ORRERY_BIN":*) ;; *) __orrery_before_command "$_" ;; esac' DEBUG
}

__orrery_before_command() {
  __orrery_restore_path
  # Completion, key bindings, functions and sourced files trigger the trap too; none of them was typed.
  if [ -n "\${COMP_LINE-}\${READLINE_POINT-}" ] || [ "\${#FUNCNAME[@]}" -gt 1 ]; then return 0; fi
  __orrery_adopt
  __orrery_note_typed "$BASH_COMMAND"
  case $BASH_COMMAND in *__orrery_*) __orrery_typed= ;; esac
  case $__orrery_first_hooks in *"$BASH_COMMAND"*) __orrery_typed= ;; esac
  __orrery_restore
  [ -n "$__orrery_typed" ] || return 0
  # PS0 marks the start from bash 4.4 on.
  if [ -z "$__orrery_running" ] && (( BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] < 404 )); then __orrery_mark C >/dev/tty; fi
  __orrery_running=1
}

__orrery_prompt() {
  local code=$?
  __orrery_mark "D;$code"
  __orrery_end_row
  __orrery_first_hooks=
  __orrery_before_prompt_hooks
  HISTFILE=$ORRERY_HISTORY.bash
  builtin history -a
  __orrery_return "$code" && :
  eval "$__orrery_user_hooks"
  __orrery_report
  __orrery_find_plain_name
  local folder=\${__orrery_plain_name:-'\\W'}
  PS0='\\e]633;C;$ORRERY_NONCE\\a'
  PS1='\${__orrery_label:+\\[\\e[1;33m\\]$__orrery_label\\[\\e[0m\\] }\\[\\e[90m\\]'$folder'\\[\\e[0m\\] \\[\\e[1;34m\\]$\\[\\e[0m\\] '
  PS1+='\\[\\e]633;B;$ORRERY_NONCE\\a\\]'
  PS2='> '
  __orrery_after_prompt
  __orrery_install
}
`;

/**
 * bash clears the prompt's row at every resize, and with it output that had no last line break. A row of spaces wraps
 * only after such output, so the prompt then gets a row of its own, as in zsh and fish.
 */
const END_ROW = `
shopt -s checkwinsize
__orrery_end_row() { [ -z "\${COLUMNS-}" ] || builtin printf '%*s\\r\\033[K' "$COLUMNS" ''; }
`;

/**
 * Older versions of ConPTY can deliver a mark ahead of the text around it, so on Windows the command line is sent in a
 * mark of its own. A line that history leaves out is still read from the screen.
 */
export const REPORT_COMMAND_LINE = `
__orrery_newest_entry() { HISTTIMEFORMAT= builtin history 1; }
__orrery_report_line() {
  local entry pattern='^ *[0-9]+[* ] (.*)$'
  entry=$(__orrery_newest_entry)
  if [ "$entry" != "$__orrery_entry_at_prompt" ] && [[ $entry =~ $pattern ]]; then
    __orrery_mark_text 'E;' "\${BASH_REMATCH[1]}"
  fi
}
__orrery_after_prompt() {
  __orrery_entry_at_prompt=$(__orrery_newest_entry)
  PS0='$(__orrery_report_line)'$PS0
}
`;

/** Completion scripts load at the first Tab, so that the prompt does not wait. bash 3.2 cannot retry, so they are called here. */
const COMPLETION = `
# kubectl's completion needs this one function of the bash-completion package.
if ! declare -F _get_comp_words_by_ref >/dev/null; then
  _get_comp_words_by_ref() {
    words=("\${COMP_WORDS[@]}"); cword=$COMP_CWORD; cur=\${COMP_WORDS[COMP_CWORD]}; prev=\${COMP_WORDS[COMP_CWORD-1]}
  }
fi
_orrery_kubectl() { eval "$(kubectl completion bash)" && complete -o default -F __start_kubectl kubectl k && __start_kubectl "$@"; }
_orrery_helm() { eval "$(helm completion bash)" && __start_helm "$@"; }
_orrery_lab() { COMPREPLY=($(lab __complete "\${COMP_LINE:0:COMP_POINT}" 2>/dev/null)); }
complete -F _orrery_kubectl kubectl k
complete -F _orrery_helm helm
complete -o default -F _orrery_lab lab
`;

const guardFunctions = (platform: string): string => `${SCRIPT_HEADER}
${platform === 'win32' ? 'ORRERY_BIN=$(/usr/bin/cygpath -u "$ORRERY_BIN")' : ''}
${POSIX_FUNCTIONS}
${HOOKS}
${platform === 'win32' ? REPORT_COMMAND_LINE : END_ROW}`;

const AFTER_USER_FILES = `trap - DEBUG
__orrery_finish_startup
HISTFILE=$ORRERY_HISTORY.bash
shopt -s histappend promptvars
bind -m emacs '"\\e[24~": kill-whole-line'
bind -m vi-insert '"\\e[24~": kill-whole-line'
bind -m vi-command '"\\e[24~": "S"'
${COMPLETION}
trap 'case \${FUNCNAME-} in "") __orrery_install ;; esac' RETURN
__orrery_install`;

/** Terminals on macOS and Git Bash start login shells, so users there keep their settings in a profile. */
export function bashStartup(platform: string): string {
  const isLogin = platform === 'darwin' || platform === 'win32';
  const systemFile = isLogin ? '/etc/profile' : '/etc/bash.bashrc';
  const userFiles = isLogin ? '.bash_profile .bash_login .profile .bashrc' : '.bashrc .bash_profile';
  return `${guardFunctions(platform)}
[ -f ${systemFile} ] && . ${systemFile}
for __orrery_file in ${userFiles}; do
  [ -f "$HOME/$__orrery_file" ] && break
done
[ -z "\${ORRERY_SKIP_STARTUP-}" ] && [ -f "$HOME/$__orrery_file" ] && . "$HOME/$__orrery_file"
${AFTER_USER_FILES}
`;
}

/** For a bash that has read its start-up files by itself. {@link BASH_HOOK} reads this at its first prompt. */
export function nestedBashStartup(platform: string): string {
  return `# A bash that is started as sh cannot read this file.
\\builtin shopt -qo posix && return
\\builtin shopt -u expand_aliases
${guardFunctions(platform)}
${AFTER_USER_FILES}
shopt -s expand_aliases
__orrery_prompt
# bash still runs the hooks that stood behind ours. They were not typed.
__orrery_first_hooks=$__orrery_user_hooks
`;
}
