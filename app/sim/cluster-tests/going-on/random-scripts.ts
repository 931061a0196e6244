// Scripts whose files, output and exit code do not depend on how their jobs happen to take turns.
import { SeededRandom } from '../../../base/clock/index.ts';
import { shellQuote } from '../../../shared/shell-quote.ts';

export interface RandomScript {
  readonly image: string;
  readonly shell: 'sh' | 'bash';
  readonly text: string;
  /** Its first run fails, so that the kubelet really restarts it. */
  readonly failsOnce: boolean;
}

const SHELLS = [
  { image: 'busybox:1.36', shell: 'sh' },
  { image: 'nginx:1.27', shell: 'sh' },
  { image: 'nginx:1.27', shell: 'bash' },
] as const;

/** Commands that run one after the other, and share a file. */
interface Strand {
  readonly file: string;
  readonly depth: number;
  /** What may end the innermost loop or function. */
  readonly leave?: readonly string[];
}

type Statement = (writer: ScriptWriter, strand: Strand) => string;

const SIMPLE: readonly Statement[] = [
  (w) => `echo "${w.name('line')} $? $n $v $E $# $1 $PWD"`,
  (w) => `printf '${w.name('part')} '`,
  (w) => `echo "${w.name('error')} $n" >&2`,
  (w, { file }) => `echo "${w.name('row')} $n $v" >>${file}`,
  (w, { file }) => `mkdir /work/${w.name('once')}; echo "made $?" >>${file}`,
  (w) => `sed -i s/a/aa/ ${w.seededFile()}`,
  () => 'n=$((n + 1))',
  (w) => `v=${w.name('value')}`,
  (w) => `export E=${w.name('exported')}`,
  () => 'unset E HOSTNAME; echo "host $HOSTNAME"',
  (w) => `set -- ${w.name('first')} "two words"`,
  (w) => `cd ${w.pick(['/work', '/tmp', '/'])}`,
  (w) => `(exit ${w.random.int(3)})`,
  (w) => w.sleep(),
  (w) => w.sleep(),
  (w) => w.sleep(),
  (w) => `/bin/${w.sleep()}`,
  (w) => `${w.sleep()} & wait $!`,
  (w) => `echo "$((n += 1)) $(echo early; echo once >>/work/${w.name('log')}) $(${w.sleep()}; echo late)"`,
  (w) => `n=$((n + 1)) v=$(${w.sleep()}; echo "$n")`,
  (w, { leave }) => (leave ? `[ $((n % 2)) = 0 ] || ${w.pick(leave)}` : w.sleep()),
  (w) => w.named('shm', (name) => `echo "$n" >/dev/shm/${name}; ${w.sleep()}; cat /dev/shm/${name}`),
  (w) => w.named('open', (name) => `exec 7>/work/${name}; echo a >&7; ${w.sleep()}; echo b >&7; exec 7>&-`),
  (w) => w.named('log', (log) => `{ echo a; mv /work/${log} /work/${log}.1; ${w.sleep()}; echo b; } >>/work/${log}`),
  (w) => `printf '1\\n2\\n' | xargs -n 1 sh -c 'echo "before $0"; ${w.sleep()}; echo "after $0"'`,
  (w) => `timeout 2.5 sh -c 'while :; do echo tick; sleep 1; done' 2>/dev/null; echo "${w.name('timeout')} $?"`,
  (w) => `{ echo a; ${w.sleep()}; echo b; echo c; } 2>/dev/null | ${w.pick(['grep a', 'grep -m 2 .', 'head -n 2'])}`,
  (w) => `{ printf 'half '; ${w.sleep()}; echo line; } | { read -r one two; echo "$two $one"; }`,
  (w) =>
    w.named('ready', (file) => {
      const job = `{ sleep 3.5; touch /work/${file}; } &`;
      return `${job} until [ -e /work/${file} ]; do echo waiting; sleep 1; done; rm /work/${file}`;
    }),
  (w) =>
    w.named('followed', (file) => {
      const rows = `for row in a b c; do echo $row >>/work/${file}; sleep 1.3; done`;
      return `echo 0 >/work/${file}; tail -f /work/${file} >/work/${file}.seen & ${rows}; sleep 1; kill $!`;
    }),
  (w) =>
    w.named('fifo', (pipe) => {
      const writer = `{ echo a; ${w.sleep()}; echo b; } >/tmp/${pipe} &`;
      return `mkfifo /tmp/${pipe}; ${writer} while read -r got; do echo "got $got"; done </tmp/${pipe}; rm /tmp/${pipe}`;
    }),
];

const COMPOUND: readonly Statement[] = [
  (w, s) => w.named('i', (i) => `for ${i} in a $(${w.sleep()}; echo b); do echo "$${i}"; ${w.loop(s)}; done`),
  (w, s) => w.named('i', (i) => `${i}=0; while [ $${i} -lt 2 ]; do ${i}=$((${i} + 1)); ${w.loop(s)}; done`),
  (w, s) => `if ${w.block(s)}; then ${w.block(s)}; elif ${w.sleep()}; then ${w.block(s)}; else echo never; fi`,
  (w, s) => `case $(${w.sleep()}; echo $((n % 2))) in 0) n=$((n + 1)); ${w.block(s)};; *) ${w.block(s)};; esac`,
  (w, s) => `{ ${w.block(s)}; } && { ${w.block(s)}; } || { ${w.block(s)}; }`,
  (w, s) => `! { ${w.block(s)}; }`,
  (w, s) => w.named('f', (f) => `${f}() { local v=own; ${w.block(s, ['return 4'])}; echo "$v $E"; }; E=call ${f} x y`),
  (w, s) => `( ${w.apart(s)} )`,
  (w, s) => `( trap ${shellQuote(`echo bye; ${w.sleep()}; echo gone`)} EXIT; ${w.apart(s)}; exit 2 )`,
  (w, s) => `( set -e; ${w.apart(s)}; false; echo never )`,
  (w, s) => `{ ${w.block(s)}; } ${w.pick(['>', '>>'])}/work/${w.name('out')} 2>&1`,
  (w, s) => `v=$( ${w.apart(s)} ); echo "$v"; v=short`,
  (w, s) =>
    `{ ${w.apart(s)}; } | ${w.pick(['cat', 'sort', 'wc -l', 'grep -nv a', `tee /work/${w.name('tee')} | cat`])}`,
  (w, s) => `{ ${w.apart(s)}; } | while read -r got; do echo "got $got"; sleep 0.3; done`,
  (w, s) => `while read -r got; do echo "$got"; ${w.loop(s)}; done <${w.seededFile()}`,
  (w, s) => `{ while read -r got; do echo "$got"; ${w.loop(s)}; done <<END\none $n\ntwo\nEND\n}`,
  (w, s) => `eval ${shellQuote(w.apart(s))}`,
  (w, s) => w.scriptFile(s, (path) => `. ${path}`),
  (w, s) => w.scriptFile(s, (path) => `sh ${path} argument`),
  (w, s) => `${w.pick(['', 'env E=env ', 'nohup ', 'timeout 900 '])}sh -c ${shellQuote(w.child(s))}`,
  (w, s) => `printf '%s\\n' ${shellQuote(`{ ${w.child(s)}; } </dev/null`)} 'echo next' | sh`,
  (w, s) => w.named('job', (job) => `${w.job(s, job)} & ${job}=$!; ${w.apart(s)}; wait $${job}; echo "job $?"`),
  (w, s) => w.named('job', (job) => `( ${w.sleep()} && ${w.job(s, job)} & ${w.sleep()}; wait )`),
  (w, s) => {
    const trap = `trap ${shellQuote(`echo told; ${w.child(s)}; exit 7`)} TERM`;
    const wait = w.pick(['sleep 1', '/bin/sleep 2', 'sleep 1 & wait $!']);
    return `sh -c ${shellQuote(`${trap}; while :; do ${wait}; done`)} & sleep 2.5; kill $!; wait $!; echo "told $?"`;
  },
];

const OF_BASH: readonly Statement[] = [
  (w) => `list+=(${w.name('item')}); ${w.sleep()}; echo "\${list[@]}"`,
  (w, s) => w.named('i', (i) => `for ((${i} = 0; ${i} < 2; ${i}++)); do ${w.loop(s)}; done`),
  (w, s) => `cat <( ${w.apart(s)} ) <(${w.sleep()}; echo second)`,
  (w, s) => `while read -r got; do echo "got $got"; done < <( ${w.apart(s)} )`,
  (w, s) => `{ ${w.apart(s)}; } > >(sort; ${w.sleep()}; echo sorted)`,
];

class ScriptWriter {
  readonly random: SeededRandom;
  /** What the script does first. */
  readonly setUp: string[] = [];
  #isBash: boolean;
  #names = 0;

  constructor(random: SeededRandom, isBash: boolean) {
    this.random = random;
    this.#isBash = isBash;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.random.int(choices.length)]!;
  }

  name(kind: string): string {
    return `${kind}${++this.#names}`;
  }

  named(kind: string, write: (name: string) => string): string {
    return write(this.name(kind));
  }

  sleep(): string {
    return `sleep ${this.pick([0.4, 1, 2, 3])}`;
  }

  seededFile(): string {
    const path = `/work/${this.name('seeded')}`;
    this.setUp.push(`printf 'a\\nb\\n' >${path}`);
    return path;
  }

  block(outer: Strand, leave = outer.leave): string {
    const strand = { file: outer.file, depth: outer.depth + 1, ...(leave?.length ? { leave } : {}) };
    const nested = this.#isBash ? [...COMPOUND, ...OF_BASH] : COMPOUND;
    const statement = (): string => this.pick(this.random.int(4) >= strand.depth ? nested : SIMPLE)(this, strand);
    return Array.from({ length: 1 + this.random.int(3) }, statement).join('; ');
  }

  loop(outer: Strand): string {
    return this.block({ ...outer, depth: outer.depth + 1 }, ['break', 'continue']);
  }

  /** A block that leaves no loop or function. */
  apart(outer: Strand): string {
    return this.block({ ...outer, depth: outer.depth + 1 }, []);
  }

  /** A block for another `sh`. */
  child(outer: Strand): string {
    const isBash = this.#isBash;
    this.#isBash = false;
    const block = this.apart(outer);
    this.#isBash = isBash;
    return block;
  }

  job({ depth }: Strand, name: string): string {
    return `{ ${this.apart({ file: `/work/${name}.rows`, depth })}; } >>/work/${name}.out 2>&1`;
  }

  /** The script removes its own file, and must go on all the same. */
  scriptFile(outer: Strand, run: (path: string) => string): string {
    const path = `/tmp/${this.name('script')}`;
    return `printf '%s\\n' ${shellQuote(`rm ${path}; ${this.child(outer)}`)} >${path}; ${run(path)}`;
  }
}

export function randomScript(seed: number): RandomScript {
  const random = new SeededRandom(seed);
  const { image, shell } = SHELLS[random.int(SHELLS.length)]!;
  const writer = new ScriptWriter(random, shell === 'bash');
  const strand = { file: '/work/rows', depth: 0 };
  const body = [writer.block(strand), writer.block(strand)];
  const failsOnce = random.int(6) === 0;
  const end = failsOnce
    ? '[ -e /work/failed ] || { touch /work/failed; exit 3; }'
    : writer.pick(['exit $((n % 4))', `exec sh -c 'echo "last $E $PWD"; sleep 2; exit 5'`, 'echo end']);
  return { image, shell, failsOnce, text: [...writer.setUp, ...body, end].join('\n') };
}
