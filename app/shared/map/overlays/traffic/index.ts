// Visitors come from the right and reach the Pods through each node's rules. They never touch the control plane.
import { objectKey } from '../../../diagram/object-key.ts';
import type { Overlay } from '../overlay.ts';
import { drawAffinityNotes } from './affinity-notes.ts';
import { captionOf, captionOfRequest, verdictOfVisits } from './caption.ts';
import { clearTrunks, drawPaths } from './paths.ts';
import { drawRouteNotes } from './route-notes.ts';
import { drawRuleNotes } from './rule-notes.ts';
import { drawStations } from './stations.ts';
import { flowOf } from './travels.ts';
import { drawWalls } from './walls.ts';

export const traffic: Overlay = {
  id: 'traffic',
  label: 'Traffic',
  sentence({ traffic: view, request }) {
    if (request) return captionOfRequest(request);
    if (!view || view.request) return view?.request?.summary;
    if (view.map?.stations.length)
      return (
        captionOf(view) +
        (view.map.hiddenNodes > 0 ? ` Paths on ${view.map.hiddenNodes} more nodes are not drawn.` : '')
      );
    return `Nothing to visit. ${view.map?.obstacle ?? 'Create a Service or an Ingress, and watch requests reach its Pods.'}`;
  },
  weight({ traffic: view, request = view?.request }) {
    if (request || !view) return 'request';
    if (view.state === 'on') return view.visits.some(({ failure }) => failure) ? 'urgent' : 'running';
    const isPlain = view.map?.stations.length && !view.map.obstacle && !view.map.links.some(({ blocked }) => blocked);
    return view.state === 'off' && isPlain ? 'hint' : 'state';
  },
  verdict({ traffic: view, request = view?.request }) {
    if (request) return request.failure ? 'failure' : 'success';
    return view && verdictOfVisits(view);
  },
  draw(sheet) {
    const flow = flowOf(sheet.input);
    if (!flow) return;
    sheet.hasPathsToPods = true;
    clearTrunks(flow, sheet);
    drawStations(flow, sheet);
    drawWalls(flow, sheet);
    drawRuleNotes(flow, sheet);
    drawAffinityNotes(flow, sheet);
    drawRouteNotes(flow, sheet);
    // A Pod that the step is about shows its address, unless it has more to say.
    for (const { id, uid, ip } of sheet.contents.pods)
      if (ip && sheet.contents.featured.has(uid) && !sheet.captions.get(id)?.wordings.length)
        sheet.captions.set(id, { wordings: [ip], tone: 'muted' });
    for (const { ref, note, isBroken } of flow.map.services)
      sheet.say(objectKey(ref), { wordings: note ? [note] : [], tone: isBroken ? 'bad' : 'ink' });
  },
  connect(sheet) {
    const flow = flowOf(sheet.input);
    if (flow) drawPaths(flow, sheet);
  },
};
