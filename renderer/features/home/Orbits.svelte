<script lang="ts">
  /** The components as an orrery. Each is tied to the API server and to nothing else, as in a cluster. */
  const FLATTENING = 0.44;
  const ORBITS = [96, 164, 232];
  const DIAL = 256;
  const STEM = 26;

  function onOrbit(radius: number, degrees: number): { x: number; y: number } {
    const angle = (degrees * Math.PI) / 180;
    return { x: radius * Math.cos(angle), y: radius * FLATTENING * Math.sin(angle) };
  }

  const bodies = [
    { part: 'kube-proxy', label: 'kube-proxy', size: 9, ...onOrbit(232, -50) },
    { part: 'kube-scheduler', label: 'scheduler', size: 11, ...onOrbit(232, -122) },
    { part: 'kube-apiserver', label: 'API server', size: 27, x: 0, y: 0 },
    { part: 'kube-controller-manager', label: 'controllers', size: 13, ...onOrbit(164, -172) },
    { part: 'etcd', label: 'etcd', size: 11, ...onOrbit(164, 32) },
    { part: 'kubelet', label: 'kubelet', size: 15, ...onOrbit(232, 116) },
  ];
  const ticks = Array.from({ length: 120 }, (_, index) => {
    const outer = onOrbit(DIAL, index * 3);
    const inner = onOrbit(DIAL - (index % 10 === 0 ? 14 : 7), index * 3);
    return `M${outer.x} ${outer.y}L${inner.x} ${inner.y}`;
  }).join('');
</script>

<svg viewBox="-260 -150 520 276" aria-hidden="true">
  <defs>
    <radialGradient id="orbit-shine" cx="0.32" cy="0.28" r="0.8">
      <stop offset="0" stop-color="#fff" stop-opacity="0.55" />
      <stop offset="0.7" stop-color="#fff" stop-opacity="0" />
    </radialGradient>
    <radialGradient id="orbit-glow">
      <stop offset="0" stop-color="var(--accent)" stop-opacity="0.16" />
      <stop offset="1" stop-color="var(--accent)" stop-opacity="0" />
    </radialGradient>
  </defs>
  <ellipse class="rim" cy="8" rx={DIAL} ry={DIAL * FLATTENING} />
  <ellipse class="plate" rx={DIAL} ry={DIAL * FLATTENING} />
  <ellipse fill="url(#orbit-glow)" rx={DIAL} ry={DIAL * FLATTENING} />
  <path class="orbit" d={ticks} />
  {#each ORBITS as radius (radius)}<ellipse class="orbit" rx={radius} ry={radius * FLATTENING} />{/each}
  {#each bodies as { part, x, y } (part)}<path class="arm" data-part={part} d="M0 0L{x} {y}v{-STEM}" />{/each}
  {#each bodies as { part, label, size, x, y } (part)}
    {const height = $derived(STEM + size / 2)}
    <g data-part={part} transform="translate({x} {y})">
      <ellipse class="body" rx={size / 3} ry={(size / 3) * FLATTENING} />
      <circle class="body" cy={-height} r={size} />
      <circle fill="url(#orbit-shine)" cy={-height} r={size} />
      <text y={-height - size - 8}>{label}</text>
    </g>
  {/each}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    overflow: visible;
  }
  .rim {
    fill: var(--panel);
    stroke: var(--hairline);
  }
  .plate {
    fill: var(--raised);
    stroke: var(--hairline);
  }
  .orbit {
    fill: none;
    stroke: var(--edge);
    stroke-width: 0.75;
  }
  .arm {
    fill: none;
    stroke: var(--hue);
    stroke-width: 1.5;
    stroke-linejoin: round;
    opacity: 0.55;
  }
  .body {
    fill: var(--hue);
  }
  text {
    fill: var(--hue);
    font-size: 13px;
    font-weight: 600;
    text-anchor: middle;
  }
</style>
