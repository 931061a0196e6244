import { shellQuote } from '../../shared/shell-quote.ts';
import { BASH_HOOK, SCRIPT_HEADER } from './guarded.ts';
import { PLAIN_NAME_FUNCTION } from './plain-name.ts';
import { POSIX_FUNCTIONS } from './posix.ts';

/**
 * The user's PROMPT_COMMAND and DEBUG trap are kept in variables, and ours run them. Libraries such as bash-preexec
 * check that their hooks run outside any function, and that PROMPT_COMMAND holds them meanwhile. Others, such as
 * starship, call the PROMPT_COMMAND that they replaced, which is ours. An assignment before `eval` ends with it, also
 * after Ctrl+C. bash-preexec takes a command without a terminal for none of the user's.
 */
const AT_PROMPT = `__orrery_code=$?
if [ -z "$__orrery_in_hooks" ]; then
  __orrery_after_command
  __orrery_in_hooks=1 PROMPT_COMMAND=$__orrery_user_hooks eval '
    __orrery_return "$__orrery_code" && :
    eval "$__orrery_user_hooks" 2>&19 19>&-
    { __orrery_install; } >/dev/null'
  __orrery_prompt
fi`;

/**
 * With `set -T`, functions and subshells run this trap too. They would also inherit a RETURN trap, so one of the user's
 * turns that off until the next prompt. Passing $_ last preserves it for the learner's command. In bash 3.2, any command
 * in a trap overwrites PIPESTATUS, but `case` does not.
 */
const DEBUG_TRAP = `{
  case $BASH_COMMAND in *trap\\ *RETURN* | trap\\ *\\ return) set +T ;; esac
  case \${FUNCNAME:+\${PATH-}} in "$ORRERY_BIN":*) ;; *) __orrery_before_command "$_" ;; esac
} 19>&2 2>/dev/null`;

/** A sourced file may have replaced the hooks. */
const RETURN_TRAP = '{ case ${FUNCNAME-}$__orrery_in_hooks in "") __orrery_install ;; esac; } >/dev/null 2>&1';

const HOOKS = `${PLAIN_NAME_FUNCTION}
unset __orrery_in_hooks
__orrery_shell=bash __orrery_hook=${shellQuote(AT_PROMPT)} __orrery_debug_trap=${shellQuote(DEBUG_TRAP)}
__orrery_line_mark=H __orrery_in_hooks= __orrery_user_hooks=: __orrery_user_trap= __orrery_first_hooks= __orrery_entry_at_prompt=
__orrery_end_row() { :; }
__orrery_return() { return "$1"; }
__orrery_pause_trace() { __orrery_options=$-; set +x; }
__orrery_resume_trace() { case $__orrery_options in *x*) set -x ;; esac; }

__orrery_keep_user_hooks() {
  local IFS=$'\\n' ours='${BASH_HOOK}' separator=$'[\\n; ]'
  local hooks="\${PROMPT_COMMAND[*]-}" known="\${__orrery_user_hooks//$separator/}"
  # Among the user's hooks, ours shows only if they have unset theirs.
  if [[ $hooks == *"$ours"* && -z $__orrery_in_hooks ]]; then
    # A start-up file that is read again cannot see that its hooks are there already.
    local before="\${hooks%%"$ours"*}" after="\${hooks#*"$ours"}"
    [[ $known != *"\${before//$separator/}"* || $known != *"\${after//$separator/}"* ]] || return 0
    hooks=$__orrery_user_hooks$IFS$hooks
  fi
  while [[ $hooks == *"$ours"* ]]; do hooks=\${hooks%%"$ours"*}:\${hooks#*"$ours"}; done
  __orrery_user_hooks=$hooks
}

__orrery_take_prompt_command() {
  __orrery_keep_user_hooks
  [ -z "$__orrery_in_hooks" ] || return 0
  # bash exports no array.
  unset PROMPT_COMMAND
  export PROMPT_COMMAND='${BASH_HOOK}'
}

__orrery_watch_returns() {
  trap '${RETURN_TRAP}' RETURN
  set -T
}

__orrery_install() {
  local found=$(trap -p DEBUG)
  trap "$__orrery_debug_trap" DEBUG
  # The trap may have printed something before its own text.
  case $found in *'trap -- '*) eval "set -- \${found#*trap -- }" ;; *) set -- '' ;; esac
  [ "$1" = "$__orrery_debug_trap" ] || __orrery_user_trap=$1
  __orrery_take_prompt_command
  __orrery_watch_returns
}

__orrery_before_command() {
  __orrery_restore_path
  # Completion, key bindings, hooks, functions and sourced files trigger the trap too; none of them was typed.
  if [ -n "\${COMP_LINE-}\${READLINE_POINT-}$__orrery_in_hooks" ] || [ "\${#FUNCNAME[@]}" -gt 1 ]; then return 0; fi
  # A loop comes here at every round, so a command that concerns nothing guarded takes a short way.
  case $__orrery_typed$BASH_COMMAND in *alias* | *exec* | *__orrery_*) ;; *)
    if [[ -n $__orrery_running ]] && ! __orrery_values_changed; then
      __orrery_typed=$BASH_COMMAND
      __orrery_restore_commands
      return 0
    fi
  esac
  __orrery_adopt
  __orrery_note_typed "$BASH_COMMAND"
  case $BASH_COMMAND in *__orrery_* | *ORRERY_SHELL_FILES*) __orrery_typed= ;; esac
  case $__orrery_first_hooks in *"$BASH_COMMAND"*) __orrery_typed= ;; esac
  if [[ -n $__orrery_typed && -z $__orrery_running ]]; then __orrery_start_line "$1"; else __orrery_restore; fi
}

# The user's trap runs once for a line, as zsh's preexec does.
__orrery_start_line() {
  # PS0 marks the start from bash 4.4 on.
  if (( BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] < 404 )); then { __orrery_report_line; __orrery_mark C; } >/dev/tty; fi
  if [[ -n $__orrery_user_trap && $BASH_SUBSHELL = 0 ]]; then
    __orrery_pause_trace "$1"
    ORRERY_STARTING=1 eval "$__orrery_user_trap" 2>&19 19>&- || :
    __orrery_resume_trace
  fi
  __orrery_restore
  __orrery_running=1
}

__orrery_after_command() {
  __orrery_pause_trace
  __orrery_mark "D;$__orrery_code"
  __orrery_end_row
  __orrery_first_hooks=
  __orrery_before_prompt_hooks
  HISTFILE=$ORRERY_HISTORY.bash
  builtin history -a
  __orrery_take_prompt_command
  __orrery_watch_returns
}

__orrery_newest_entry() { HISTTIMEFORMAT= builtin history 1; }
__orrery_report_line() {
  local entry pattern='^ *[0-9]+[* ] (.*)$'
  entry=$(__orrery_newest_entry)
  if [ "$entry" != "$__orrery_entry_at_prompt" ] && [[ $entry =~ $pattern ]]; then
    __orrery_mark_text "$__orrery_line_mark;" "\${BASH_REMATCH[1]}"
  fi
}

__orrery_prompt() {
  # In POSIX mode, the assignments before eval have stayed.
  __orrery_in_hooks=
  __orrery_take_prompt_command
  __orrery_report
  __orrery_find_plain_name
  __orrery_entry_at_prompt=$(__orrery_newest_entry)
  local folder=\${__orrery_plain_name:-'\\W'} start='$({ __orrery_report_line; } 2>/dev/null)\\e]633;C;$ORRERY_NONCE\\a'
  [[ \${PS0-} == *"$start"* ]] || PS0=$start\${PS0-}
  PS1='\${__orrery_label:+\\[\\e[1;33m\\]$__orrery_label\\[\\e[0m\\] }\\[\\e[90m\\]'$folder'\\[\\e[0m\\] \\[\\e[1;34m\\]$\\[\\e[0m\\] '
  PS1+='\\[\\e]633;B;$ORRERY_NONCE\\a\\]'
  PS2='> '
  __orrery_resume_trace
}

# Without this attribute, a function does not see its caller's traps, and bash 3.2 puts them back after it.
declare -ft __orrery_install __orrery_after_command __orrery_watch_returns
`;

/**
 * bash clears the prompt's row at every resize, and with it output that had no last line break. A row of spaces wraps
 * only after such output, so the prompt then gets a row of its own, as in zsh and fish.
 */
const END_ROW = `
shopt -s checkwinsize
__orrery_end_row() { [ -z "\${COLUMNS-}" ] || builtin printf '%*s\\r\\033[K' "$COLUMNS" ''; }
`;

/** Completion scripts load at the first Tab, so that the prompt does not wait. bash 3.2 cannot retry, so they are called here. */
const COMPLETION = `
# The scripts of kubectl and helm need two functions of the bash-completion package. They take a flag with its value for
# one word, and bash's default completes file names.
if ! declare -F _get_comp_words_by_ref >/dev/null; then
  _get_comp_words_by_ref() {
    local line=\${COMP_LINE:0:COMP_POINT}
    IFS=' ' read -ra words <<<"$line"
    [[ $line != *' ' ]] || words+=('')
    cword=$((\${#words[@]} - 1))
    cur=\${words[cword]} prev=\${words[cword-1]}
  }
fi
declare -F _filedir >/dev/null || _filedir() { :; }
_orrery_kubectl() { eval "$(kubectl completion bash)" && complete -o default -F __start_kubectl kubectl k && __start_kubectl "$@"; }
_orrery_helm() { eval "$(helm completion bash)" && __start_helm "$@"; }
_orrery_lab() { COMPREPLY=($(lab __complete "\${COMP_LINE:0:COMP_POINT}" 2>/dev/null)); }
complete -o default -F _orrery_kubectl kubectl k
complete -o default -F _orrery_helm helm
complete -o default -F _orrery_lab lab
`;

const guardFunctions = (platform: string): string => `${SCRIPT_HEADER}
${platform === 'win32' ? 'ORRERY_BIN=$(/usr/bin/cygpath -u "$ORRERY_BIN")' : ''}
${POSIX_FUNCTIONS}
${HOOKS}
# Older versions of ConPTY can deliver a mark ahead of the text around it, so on Windows the screen is not read.
${platform === 'win32' ? '__orrery_line_mark=E' : END_ROW}`;

const AFTER_USER_FILES = `__orrery_in_hooks=1
__orrery_install
__orrery_finish_startup
HISTFILE=$ORRERY_HISTORY.bash
shopt -s histappend promptvars
bind -m emacs '"\\e[24~": kill-whole-line'
bind -m vi-insert '"\\e[24~": kill-whole-line'
bind -m vi-command '"\\e[24~": "S"'
${COMPLETION}
__orrery_in_hooks=
__orrery_take_prompt_command`;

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
eval "$__orrery_hook"
# bash still runs the hooks that stood behind ours. They were not typed.
__orrery_first_hooks=$__orrery_user_hooks
`;
}
