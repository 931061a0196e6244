// The script through which kubectl, k and helm start. It sees a command's real arguments and environment.
import { missingProgram } from '../base/real-programs/protocol.ts';
import { shellQuote } from '../shared/shell-quote.ts';
import { RESTORE_VARIABLES, script } from './sh-script.ts';

const GUARD = `if [ -z "$KUBECONFIG$ORRERY_KEEP_KUBECONFIG" ]; then
  echo "\${0##*/}: this shell has lost the variables of Orrery's terminal, so the cluster is unknown. Leave it with exit." >&2
  exit 1
fi
if [ -n "$ORRERY_STARTING" ] || [ -z "$KUBECONFIG" ]; then
  ${RESTORE_VARIABLES}
fi`;

/** kubectl does not know LANGUAGE, so LC_ALL would choose its language. An editor that it starts keeps the locale. */
const WITHOUT_LC_ALL = 'if [ -n "$LC_ALL" ]; then export LANG="$LC_ALL" LC_CTYPE="$LC_ALL"; unset LC_ALL; fi';

/**
 * Writes the file that `takeReportedCommands` reads. Other arguments may hold secrets, so they are left out. With
 * `set-cluster` and `set-context`, the flags are values to store. The subshell keeps the variables from the tool.
 */
const report = (tool: string): string => `[ -d "$ORRERY_REPORTS" ] && [ "$1" != completion ] && (
  kubeconfig= context= cluster= server= previous= is_storing= left=$# nonce=$ORRERY_NONCE
  [ ${tool} != helm ] || context=$HELM_KUBECONTEXT server=$HELM_KUBEAPISERVER
  for word; do
    left=$((left - 1))
    # At a Tab, the last word is not finished.
    case $left$1 in 0__complete*) break ;; esac
    case $previous in --kubeconfig | --context | --kube-context | --cluster | --server | --kube-apiserver | -s | use-context)
      word=$previous=$word
    esac
    case $word in
      --) break ;;
      --kubeconfig=*) kubeconfig=\${word#*=} ;;
      --context=* | --kube-context=* | use-context=[!-]*) context=\${word#*=} ;;
      --cluster=*) cluster=\${word#*=} ;;
      --server=* | --kube-apiserver=*) server=\${word#*=} ;;
      -s?*) [ ${tool} = helm ] || { server=\${word#-s}; server=\${server#=}; } ;;
      set-cluster | set-context) is_storing=1 ;;
    esac
    previous=$word
  done
  [ -z "$is_storing" ] || cluster= server=
  [ -z "$TMUX$STY" ] || nonce=
  [ "$KUBECONFIG" = "$ORRERY_KEEP_KUBECONFIG" ] || echo used >"$ORRERY_REPORTS/used-$ORRERY_NONCE"
  printf '%s\\0' "$nonce" ${tool} "$PWD" "\${kubeconfig:-$KUBECONFIG}" "$context" "$cluster" "$server" >"$ORRERY_REPORTS/command-$$"
)`;

/** @param file the tool's path, quoted */
export function toolWrapper(tool: 'kubectl' | 'helm', file: string): string {
  return script(`${GUARD}
${WITHOUT_LC_ALL}
[ -e ${file} ] || { echo ${shellQuote(missingProgram(tool))} >&2; exit 1; }
${report(tool)}
exec ${file} "$@"`);
}
