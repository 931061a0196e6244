import { inGroup, type Command } from '../../state/commands.svelte.ts';
import type { TodayState } from './today.svelte.ts';

export const todayCommands = (today: TodayState): Command[] =>
  inGroup('Go to', [
    {
      id: 'today.round',
      title: 'Today’s round',
      keywords: 'reps recall review practice',
      run: () => today.start({ mode: 'daily' }),
    },
    {
      id: 'today.what-if',
      title: 'What if',
      keywords: 'predict situations outage architecture',
      run: () => today.start({ mode: 'what-if' }),
    },
    { id: 'today.situations', title: 'All situations', keywords: 'predict', run: () => today.openPage('situations') },
    {
      id: 'today.map',
      title: 'Map of skills',
      keywords: 'progress mastery competencies',
      run: () => today.openPage('skill-map'),
    },
    {
      id: 'today.placement',
      title: 'I know some Kubernetes',
      keywords: 'placement level skip where to start',
      run: () => today.startPlacement(),
    },
  ]);
