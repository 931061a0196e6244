import {
  BASH_HOOK,
  DEFAULT_DATA_FOLDERS,
  FISH_DATA_FOLDER,
  GUARDED_COMMANDS,
  GUARDED_VARIABLES,
  RESTORED_NOTICE,
  SCRIPT_HEADER,
} from './guarded.ts';
import { FISH_PLAIN_NAME_FUNCTION } from './plain-name.ts';

const variables = GUARDED_VARIABLES.join(' ');
const commands = GUARDED_COMMANDS.join(' ');

/** fish runs this as soon as one of the variables changes, so no command sees the change. */
const UNDO_HANDLER = `function __orrery_undo ${['PATH', ...GUARDED_VARIABLES].map((name) => `-v ${name}`).join(' ')}`;

const RESTORE_VARIABLES = String.raw`function __orrery_assigns -a name
  string match -qr -- "\b$name=|\bset(\s+-\S+)*\s+$name\b" "$__orrery_typed"
end

function __orrery_restore_variables
  set -q __orrery_is_restoring; and return
  set -g __orrery_is_restoring
  # A local variable is meant for one command. This function has copies of those, which hide the global ones.
  set -el PATH ${variables}
  if test -z "$KUBECONFIG"; and __orrery_assigns KUBECONFIG
    set -gx ORRERY_KEEP_KUBECONFIG $ORRERY_LAB_KUBECONFIG
    set -gx KUBECONFIG $ORRERY_LAB_KUBECONFIG
  end
  for name in ${variables}
    set -l wanted ORRERY_KEEP_$name
    if test "$$name" = "$$wanted"; or __orrery_assigns $name
      continue
    else if test -n "$$wanted"; or set -qU $name
      test $name = KUBECONFIG -a -n "$KUBECONFIG" -a -n "$__orrery_typed"; and echo '${RESTORED_NOTICE}' >&2
      set -gx $name "$$wanted"
    else
      set -eg $name
    end
  end
  test "$PATH[1]" = $ORRERY_BIN; or set -gx PATH $ORRERY_BIN (string match -v -- $ORRERY_BIN $PATH)
  set -eg __orrery_is_restoring
end`;

/** Runs after the user's config. Universal variables and abbreviations are shadowed: erasing them would be permanent. */
export const FISH_STARTUP = String.raw`${SCRIPT_HEADER}
${FISH_PLAIN_NAME_FUNCTION}
function __orrery_mark
  printf '\e]633;%s;%s\a' $argv[1] $ORRERY_NONCE
end

function __orrery_mark_text
  # screen would print the end of a long mark.
  set -q STY; and return
  set -l text (string replace -a -- '\\' '\\x5c' "$argv[2]" | string replace -a ';' '\\x3b' | string join '\\x0a')
  __orrery_mark "$argv[1]$text"
end

${RESTORE_VARIABLES}

function __orrery_restore
  __orrery_restore_variables
  set -gx PROMPT_COMMAND '${BASH_HOOK}'
  test "$ZDOTDIR" = $ORRERY_ZDOTDIR; or set -gx ORRERY_USER_ZDOTDIR "$ZDOTDIR"
  set -gx ZDOTDIR $ORRERY_ZDOTDIR
  set -l data_folders (string split -n : -- $XDG_DATA_DIRS '')
  set -q data_folders[1]; or set data_folders ${DEFAULT_DATA_FOLDERS}
  contains -- $ORRERY_SHELL_FILES/${FISH_DATA_FOLDER} $data_folders
  or set -gx XDG_DATA_DIRS (string join : -- $ORRERY_SHELL_FILES/${FISH_DATA_FOLDER} $data_folders)
  for name in ${commands}
    functions -q $name; and functions -e $name
    abbr -q $name; and abbr -a -g $name $name
    # "PATH=… kubectl" sets a local variable. These do not stay, because fish runs no function in the background.
    string match -q '*PATH=*' -- "$__orrery_typed"; and function $name -V name; $ORRERY_BIN/$name $argv; end
  end
  string join \n -- $__orrery_aliases | source
end

function __orrery_write_report
  test -w "$ORRERY_REPORTS"; and printf '%s\n' $argv >$ORRERY_REPORTS/$fish_pid
end

function __orrery_after_command --on-event fish_postexec
  __orrery_mark "D;$status"
  for name in ${variables}
    __orrery_assigns $name; and set -gx ORRERY_KEEP_$name "$$name"
  end
  string match -q 'alias *' -- $argv[1]; and set -g __orrery_aliases (functions ${commands})
  test -n "$ORRERY_KEEP_KUBECONFIG"; or set -gx ORRERY_KEEP_KUBECONFIG $ORRERY_LAB_KUBECONFIG
  set -g __orrery_typed
end

# Handlers run in the order of their definition, so ours are defined again at each prompt.
function __orrery_install --on-event fish_prompt
  function __orrery_before_command --on-event fish_preexec
    set -g __orrery_typed $argv[1]
    __orrery_restore
    string match -q '*exec *' -- $argv[1]; and __orrery_write_report
    __orrery_mark_text 'E;' $argv[1]
    __orrery_mark C
  end
  ${UNDO_HANDLER}
    __orrery_restore_variables
  end

  __orrery_restore
  __orrery_mark_text 'P;Cwd=' $PWD
  set -l chosen
  if test $ORRERY_KEEP_KUBECONFIG = $ORRERY_LAB_KUBECONFIG
    set -g __orrery_label $ORRERY_CLUSTER
  else
    set -g __orrery_label kubeconfig:(string replace -r '.*/' '' -- $ORRERY_KEEP_KUBECONFIG)
    set chosen $ORRERY_KEEP_KUBECONFIG
  end
  __orrery_mark_text 'P;Kubeconfig=' "$chosen"
  __orrery_write_report fish "$chosen"
  __orrery_mark A

  functions fish_prompt | string match -q '*__orrery_user_prompt*'; and return
  functions -e __orrery_user_prompt
  functions -c fish_prompt __orrery_user_prompt
  function fish_prompt
    set -l prompt (__orrery_user_prompt | string collect)
    __orrery_restore
    test -n "$__orrery_label"; and printf '\e[1;33m%s\e[0m ' $__orrery_label
    __orrery_with_plain_name "$prompt"
    __orrery_mark B
  end
end

set -q ORRERY_START_FOLDER; and builtin cd $ORRERY_START_FOLDER
test "$KUBE_EDITOR" = "$ORRERY_KEEP_KUBE_EDITOR"; or set -gx ORRERY_STARTUP_KUBE_EDITOR "$KUBE_EDITOR"
set -gx ORRERY_STARTUP_EDITOR "$EDITOR"
set -eg ORRERY_STARTING
set -g fish_history orrery
if test -z "$KUBECTL_EXTERNAL_DIFF$NO_COLOR"; and command diff /dev/null /dev/null --color=auto 2>/dev/null
  set -gx KUBECTL_EXTERNAL_DIFF 'diff -u -N --color=auto'
end
__orrery_restore

for mode in default insert
  bind -M $mode \e\[24~ 'commandline ""'
end
kubectl completion fish 2>/dev/null | source
complete -c k -e
complete -c k -w kubectl
complete -c lab -f -a '(lab __complete (commandline -cp) 2>/dev/null)'
complete -c lab -F -n '__fish_seen_subcommand_from edit export open'
`;

/**
 * fish reads this before the user's config.fish, so a shell waits for its first prompt. A script has no such moment,
 * and undoes each change that the config makes.
 */
export const NESTED_FISH_STARTUP = `${SCRIPT_HEADER}
set -q ORRERY_SHELL_FILES; or exit
if status is-interactive
  set -gx ORRERY_START_FOLDER $PWD
  function __orrery_load --on-event fish_prompt
    functions -e __orrery_load
    functions -q __orrery_install; and return
    source $ORRERY_SHELL_FILES/config.fish
    __orrery_install
  end
  set -q ORRERY_STARTING; and exit
end
${RESTORE_VARIABLES}
${UNDO_HANDLER}
  # fish sets this when the config has ended and the script begins.
  set -qg argv; or __orrery_restore_variables
end
# The user's conf.d has been read already.
__orrery_restore_variables
`;
