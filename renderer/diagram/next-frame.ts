/**
 * A setter for `bind:clientWidth` and the like that waits for the next frame. A view's size can add a control to the
 * toolbar, and a resize observer may not resize what stands above it.
 */
export const inNextFrame =
  (set: (pixels: number) => void) =>
  (pixels: number): void =>
    void requestAnimationFrame(() => set(pixels));
