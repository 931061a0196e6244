import type { PreviewPage, PreviewTarget } from '../../../app/contracts/ipc/preview.ts';
import { reasonOf } from '../../../app/shared/defect.ts';
import { CONTROL_PARAMETER } from '../../../app/shared/stand-in.ts';
import { bridge } from '../../bridge/bridge.ts';

/** The page that the Preview tab shows. A request is sent only when the learner opens, reloads or follows something. */
export class PreviewState {
  targets = $state.raw<readonly PreviewTarget[]>();
  target = $state.raw<PreviewTarget>();
  path = $state('/');
  page = $state.raw<PreviewPage>();
  failure = $state<string>();
  isLoading = $state(false);
  /** A link that was not followed because it leaves the app. */
  outsideLink = $state<string>();
  #requestCount = 0;

  async refreshTargets(): Promise<void> {
    const targets = await bridge.request('preview:targets');
    if (JSON.stringify(targets) === JSON.stringify(this.targets)) return;
    this.targets = targets;
    const current = targets.find(({ id }) => id === this.target?.id);
    if (!current || current.address !== this.target?.address) this.select(current ?? targets[0]);
  }

  select(target: PreviewTarget | undefined): void {
    this.target = target;
    this.path = target?.path ?? '/';
    this.page = this.failure = undefined;
    void this.load();
  }

  follow(href: string): void {
    const base = `http://${this.target?.host}`;
    const url = URL.parse(href, base + this.path);
    if (url?.origin !== base) {
      this.outsideLink = href.slice(0, 200);
      return;
    }
    this.path = url.pathname + url.search;
    void this.load();
  }

  async load(): Promise<void> {
    if (!this.target) return;
    const turn = ++this.#requestCount;
    this.path = this.path.trim().replace(/^\/?/, '/');
    this.outsideLink = undefined;
    this.isLoading = true;
    let page: PreviewPage | undefined;
    let failure: string | undefined;
    try {
      page = await bridge.request('preview:get', { target: this.target.id, path: this.path });
    } catch (error) {
      const { remedy = '' } = error as { remedy?: string };
      const message = reasonOf(error);
      failure = remedy ? `${message.replace(/\.?$/, '.')} ${remedy}` : message;
    }
    if (turn !== this.#requestCount) return;
    // Reloading must not repeat an order to a stand-in.
    this.path = this.path.split(`?${CONTROL_PARAMETER}=`)[0]!;
    this.page = page;
    this.failure = failure;
    this.isLoading = false;
  }
}
