import type { NodeFigure } from '../../contracts/lab/figure.ts';
import { nodeScene, type NodeScene } from './scene.ts';

export function figureScene({ recorded, details }: NodeFigure): NodeScene {
  // Among Pods, a detail would unfold a process, which is not recorded.
  return nodeScene(recorded, { names: recorded.names, details: recorded.part === 'pods' ? [] : details });
}
