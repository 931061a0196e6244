// The scripts through which a guarded shell starts other shells, tmux, screen and sudo.
//
// A nested shell can load the guard from its environment, but a start-up file or a configuration can replace that
// variable. So wherever Orrery sees a shell being started, it starts it as it starts a terminal's own.
import path from 'node:path';
import { shellQuote } from '../shared/shell-quote.ts';
import { shellArguments, type TerminalFolders } from './environment.ts';
import { BASH_HOOK } from './integration/guarded.ts';
import { RESTORE_HOOKS } from './integration/posix.ts';
import { installedMultiplexers, type Multiplexer } from './multiplexers.ts';
import { RESTORE_VARIABLES, script } from './sh-script.ts';
import { canExecute, unixFolders, type Shell, type ShellSearch } from './shell.ts';

export interface NestingPrograms {
  readonly shells: readonly Shell[];
  readonly multiplexers: readonly Multiplexer[];
  /** Every path by which a bash can be started. */
  readonly bashFiles: readonly string[];
  readonly sudo?: string | undefined;
}

export function installedNestingPrograms(search: ShellSearch): Omit<NestingPrograms, 'shells'> {
  const folders = new Set(unixFolders(search.environment));
  const filesOf = (name: string): string[] => [...folders].map((folder) => path.join(folder, name)).filter(canExecute);
  return { multiplexers: installedMultiplexers(search), bashFiles: filesOf('bash'), sudo: filesOf('sudo')[0] };
}

const GUARDED_SHELLS = ['bash', 'zsh', 'fish', 'pwsh'] as const;

/** A `case` pattern for the arguments that ask for nothing but a prompt. */
const ONLY_A_PROMPT = `'' | -i | -l | -il | -li | --login | '-i -l' | '-l -i' | '--login -i'`;

/** `orrery-shell FILE [ARGUMENT…]` runs a shell, with the guard if it is interactive. */
function startShell(folders: TerminalFolders, platform: string): string {
  const launches = GUARDED_SHELLS.map(
    (name) => `  ${name}) set -- ${shellArguments(name, folders, platform).map(shellQuote).join(' ')} ;;`,
  );
  return `file=$1
shift
case "$*" in ${ONLY_A_PROMPT}) ;; *)
  # A command or a script keeps the kubeconfig that it is given.
  [ -n "$ORRERY_STARTING" ] || export ORRERY_KEEP_KUBECONFIG="\${KUBECONFIG:-$ORRERY_KEEP_KUBECONFIG}"
  case "\${file##*/} $1$2" in 'bash -ic'* | 'bash -ci'* | 'bash -lic'* | 'bash -ilc'* | 'bash -i-c')
    [ "$1" != -i ] || shift
    shift
    set -- ${shellArguments('bash', folders, platform).map(shellQuote).join(' ')} -c "$@"
  esac
  exec "$file" "$@"
esac
[ -t 0 ] && [ -n "$ORRERY_SHELL_FILES" ] || exec "$file" "$@"
case \${file##*/} in
${launches.join('\n')}
  *) exec "$file" "$@" ;;
esac
${RESTORE_HOOKS}
export KUBECONFIG="$ORRERY_SHELL_FILES/startup-kubeconfig" ORRERY_STARTING=1 ORRERY_START_FOLDER="$PWD"
exec "$file" "$@"`;
}

/** What tmux and screen take for the shell. The one that the user has chosen is in ORRERY_PANE_SHELL. */
const PANE_SHELL = `${RESTORE_VARIABLES}
${RESTORE_HOOKS}
export SHELL="\${ORRERY_PANE_SHELL:-/bin/sh}" PATH="$ORRERY_BIN:$PATH" PROMPT_COMMAND='${BASH_HOOK}'
[ $# -gt 0 ] || set -- -l
if [ "$1" = -c ]; then
  command=\${2#exec }
  file=\${command%% *}
  flags=\${command#"$file"}
  case $file in '$SHELL' | '\${SHELL}' | '"$SHELL"') file=$SHELL ;; esac
  case \${flags# } in ${ONLY_A_PROMPT})
    case $file in ${GUARDED_SHELLS.map((name) => `/*/${name}`).join(' | ')}) exec "$ORRERY_BIN/orrery-shell" "$file" ;; esac
  esac
fi
exec "$ORRERY_BIN/orrery-shell" "$SHELL" "$@"`;

const WRAP_DEFAULT_SHELL = `if-shell -F '#{!=:#{default-shell},#{ORRERY_BIN}/orrery-pane}' {
  set-environment -gF ORRERY_PANE_SHELL '#{default-shell}'
  set-option -gF default-shell '#{ORRERY_BIN}/orrery-pane'
}`;

/** The hook follows a configuration that is read again. Its index keeps it apart from the user's hooks. */
const TMUX_CONFIGURATION = `%if "#{>=:#{version},3.2}"
${WRAP_DEFAULT_SHELL}
set-hook -g 'after-set-option[633]' {
${WRAP_DEFAULT_SHELL}
}
%endif
`;

const SCREEN_CONFIGURATION = `shelltitle "$ORRERY_PANE_TITLE"
source "$ORRERY_SCREENRC"
shell "$ORRERY_BIN/orrery-pane"
`;

/** bash reads BASH_ENV before a script or a command, and in a login shell after the profile. */
const AFTER_BASH_PROFILE = `if shopt -q login_shell; then
  ${RESTORE_VARIABLES}
  PATH=$ORRERY_BIN:$PATH
fi
`;

/** These change the arguments or the environment, so that our configuration is read after the user's. */
const BEFORE_MULTIPLEXER: Readonly<Record<Multiplexer['name'], (file: string) => string>> = {
  tmux: (file) => `while getopts :c:f:L:S:T:D option; do
  case $option in c | D) exec ${file} "$@" ;; esac
done
[ $# -ge $OPTIND ] || set -- "$@" new-session
position=0
for word; do
  position=$((position + 1))
  [ $position = $OPTIND ] && set -- "$@" source-file "$ORRERY_SHELL_FILES/tmux.conf" ';'
  set -- "$@" "$word"
  shift
done`,
  screen: () => String.raw`if [ "$SCREENRC" != "$ORRERY_SHELL_FILES/screenrc" ]; then
  own=$SCREENRC
  [ -n "$own" ] || own=$HOME/.screenrc
  [ -r "$own" ] || own=/dev/null
  chosen=$(sed -nE 's/^[[:space:]]*(def)?shell[[:space:]]+["'\'']?-?([^[:space:]"'\''$]*).*/\2/p' "$own" | tail -n 1)
  [ -n "$chosen" ] || chosen=$SHELL
  export ORRERY_SCREENRC="$own" SCREENRC="$ORRERY_SHELL_FILES/screenrc"
  export ORRERY_PANE_SHELL="$chosen" ORRERY_PANE_TITLE="$(basename "$chosen")" SHELL="$ORRERY_BIN/orrery-pane"
fi`,
};

const SUDO_NOTICE = 'Orrery runs this without sudo, because with sudo it could reach a different cluster.';

/** sudo drops KUBECONFIG and has a PATH of its own. A kubeconfig that is named on the line is the learner's choice. */
const sudoWrapper = (file: string): string => `without_sudo() {
  while getopts :C:D:g:h:p:R:r:T:t:U:u:elv option; do
    case $option in e | l | v) return ;; esac
  done
  shift $((OPTIND - 1))
  case "$*" in *--kubeconfig*) return ;; esac
  tool=\${1##*/}
  case $tool in kubectl | k | helm) shift ;; *) return ;; esac
  echo ${shellQuote(SUDO_NOTICE)} >&2
  exec "\${0%/*}/$tool" "$@"
}
without_sudo "$@"
exec ${file} "$@"`;

/** By their path below `shell/` in the app's data. Not for Windows. */
export function nestedShellFiles(
  folders: TerminalFolders,
  platform: string,
  { shells, multiplexers, bashFiles, sudo }: NestingPrograms,
): Record<string, string> {
  const throughGuard = (file: string): string =>
    `${shellQuote(path.posix.join(folders.data, 'shell/bin/orrery-shell'))} ${shellQuote(file)} "$@"`;
  const files: Record<string, string> = {
    'bin/orrery-shell': script(startShell(folders, platform)),
    'bin/orrery-pane': script(PANE_SHELL),
    'tmux.conf': TMUX_CONFIGURATION,
    screenrc: SCREEN_CONFIGURATION,
    'script.bash': AFTER_BASH_PROFILE,
    // In bash and zsh, a function can be named like a path. Many a .bashrc replaces PROMPT_COMMAND.
    'bash-paths': bashFiles
      .filter((file) => /^[\w/.-]+$/.test(file))
      .map((file) => `function ${file} { ${throughGuard(file)}; }\n`)
      .join(''),
  };
  for (const { name, file } of shells) if (name !== 'sh') files[`bin/${name}`] = script(`exec ${throughGuard(file)}`);
  for (const { name, file, variable } of multiplexers)
    files[`bin/${name}`] = script(
      [
        // A start-up file may choose a folder of its own just before it starts one.
        `export ${variable}="$ORRERY_KEEP_${variable}"`,
        BEFORE_MULTIPLEXER[name](shellQuote(file)),
        `exec ${shellQuote(file)} "$@"`,
      ].join('\n'),
    );
  if (sudo) files['bin/sudo'] = script(sudoWrapper(shellQuote(sudo)));
  return files;
}
