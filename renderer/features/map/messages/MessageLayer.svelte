<script lang="ts">
  import { useSession } from '../../../workspace/session.svelte.ts';
  import type { TraceState } from '../../../state/trace.svelte.ts';
  import { Choreography } from './choreography.ts';
  import type { MapScene } from '../../../../app/shared/map/scene.ts';
  import { drawMessages } from './messages.ts';
  import { HUE_TOKENS, kindOf } from '../../../../app/shared/diagram/parts.ts';
  import { TrafficFilter } from './traffic.ts';

  interface Props {
    trace: TraceState;
    scene: MapScene;
    dark: boolean;
    /** Arrows tell the same messages. */
    isMuted: boolean;
  }
  let { trace, scene, dark, isMuted }: Props = $props();
  const { stage } = $derived.by(useSession());

  /** With reduced motion, edges only light up. Even the quickest message lasts longer than this. */
  const REDUCED_FRAME_MS = 200;

  const plan = new Choreography();
  const filter = new TrafficFilter();
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  const { width, height } = $derived(scene);
  let canvas: HTMLCanvasElement;
  let frame = 0;
  let pause: ReturnType<typeof setTimeout> | undefined;
  let hues: Record<string, string> = {};
  const hueOf = (id: string): string => hues[kindOf(id)] ?? hues['you']!;

  function draw(now: number): void {
    const context = canvas.getContext('2d')!;
    const pixels = {
      width: Math.round(width * devicePixelRatio),
      height: Math.round(height * devicePixelRatio),
    };
    if (canvas.width !== pixels.width || canvas.height !== pixels.height) Object.assign(canvas, pixels);
    context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    context.clearRect(0, 0, width, height);
    const isMoving = plan.tidy(now);
    drawMessages(context, plan, { wires: scene.wires, now, reducedMotion: reducedMotion.matches, hueOf });
    if (!isMoving) frame = 0;
    else if (reducedMotion.matches) pause = setTimeout(requestFrame, REDUCED_FRAME_MS);
    else requestFrame();
  }

  function requestFrame(): void {
    frame = requestAnimationFrame(draw);
  }

  $effect(() => {
    const stop = trace.listen((events) => {
      const shown = events.filter((event) => filter.isForeground(event, stage));
      if (document.hidden || isMuted || shown.length === 0) return;
      plan.take(shown, performance.now());
      if (frame === 0) requestFrame();
    });
    return () => {
      stop();
      clearTimeout(pause);
      cancelAnimationFrame(frame);
      frame = 0;
    };
  });
  // Read once per theme: reading a computed style in every frame would force a layout.
  $effect(() => {
    void dark;
    const style = getComputedStyle(canvas);
    hues = Object.fromEntries(Object.entries(HUE_TOKENS).map(([kind, token]) => [kind, style.getPropertyValue(token)]));
  });
  $effect(() => {
    if (isMuted) plan.clear();
  });
</script>

<canvas bind:this={canvas} style:width="{width}px" style:height="{height}px" aria-hidden="true"></canvas>

<style>
  /* Its own layer, so that a moving message does not repaint the diagram. */
  canvas {
    position: absolute;
    inset: 0;
    pointer-events: none;
    will-change: transform;
  }
</style>
