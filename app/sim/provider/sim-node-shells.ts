import { Emitter } from '../../base/lifecycle/index.ts';
import type { CommandOnNode, NodeShellCapability } from '../../cluster/cluster.ts';
import { BASE_HOST } from '../../contracts/practice/exam-conditions.ts';
import { watchSwitches } from '../durability/rewind.ts';
import { parentOf } from '../linux/filesystem/filesystem.ts';
import { endingWhenSaved, endsLine, type SavedCommand } from '../machinery/saved-session.ts';
import type { SimNode } from '../node/sim-node.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';
import type { ShellHistories } from '../../base/real-programs/protocol.ts';

/**
 * @param sim the current simulator: a reset replaces it
 * @param server where the learner's computer reaches the API server
 */
export function simNodeShells(
  sim: () => SimCluster,
  server: () => string,
  histories: ShellHistories = new Map(),
): NodeShellCapability {
  const findNode = (name: string): SimNode | undefined => sim().presentNodes.find(({ config }) => config.name === name);
  let linesEntered = 0;
  let otherActivity = 0;
  const onWillRun = new Emitter<CommandOnNode>();
  function reportCommand(node: string, commandLine: string): () => void {
    let reportEnd = (): void => {};
    onWillRun.fire({ node, commandLine, ended: new Promise((resolve) => (reportEnd = resolve)) });
    const checkSwitches = watchSwitches(sim().timeline);
    return () => {
      checkSwitches();
      otherActivity++;
      reportEnd();
    };
  }
  return {
    onWillRun: onWillRun.event,
    linesEntered: () => linesEntered,
    activity: () => linesEntered + otherActivity,
    nodes: () => sim().presentNodes.map(({ config }) => config.name),
    open(name, command, programs) {
      const node = findNode(name);
      node?.expectPower();
      const reportEnd = node && programs && command ? reportCommand(name, command) : undefined;
      const { commands } = sim();
      const saved = commands.begin(programs && command ? `shell ${name}: ${command}` : undefined);
      let latest: SavedCommand = saved;
      const beginLine = (host: string, commandLine: string): (() => void) => {
        // A line such as `ssh` or `sudo -i` only waits while the lines inside it run.
        latest.end();
        const line = (latest = commands.begin(`shell ${host}: ${commandLine}`));
        const reportLineEnd = reportCommand(host, commandLine);
        return () => {
          line.end();
          reportLineEnd();
        };
      };
      const shell = (name === BASE_HOST ? sim().baseHost : node?.machine)?.shell({
        tty: true,
        login: programs && {
          get server() {
            return sim().controlPlane.hostPort.entrance?.insideUrl ?? server();
          },
          hosts: sim().presentNodes.map(({ config }) => config.name),
          aheadMs: () => sim().aheadMs(),
          histories,
          reportCommand: beginLine,
          run: (request) => programs.run(request),
          chartRepository: () => programs.chartRepository(),
          imageCommand: (args, readContext) => programs.imageCommand(args, readContext),
        },
        ...(command ? { command: ['/bin/bash', '-c', command] } : {}),
      });
      const session = shell && endingWhenSaved(shell, saved);
      void (shell?.exit ?? Promise.resolve()).then(
        () => latest.end(),
        () => latest.end(),
      );
      if (reportEnd) void session?.exit.then(reportEnd, reportEnd);
      return (
        session && {
          write(data) {
            if (programs && endsLine(data)) linesEntered++;
            void session.stdin?.write(data);
          },
          resize: (columns, rows) => session.resize({ columns, rows }),
          output: session.stdout,
          exited: session.exit.then(({ exitCode }) => exitCode),
          dispose: () => session.detach(),
        }
      );
    },
    writeFile(name, path, text) {
      const files = findNode(name)?.machine.files;
      if (!files) throw new Error(`There is no node ${name}.`);
      otherActivity++;
      files.makeDirectories(parentOf(path), 0o755);
      files.write(path, new TextEncoder().encode(text));
    },
  };
}
