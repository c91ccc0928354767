import '@fontsource/ibm-plex-mono/latin-500.css';
import '@fontsource/ibm-plex-mono/latin-600.css';
import '@fontsource/ibm-plex-sans/latin-400.css';
import '@fontsource/ibm-plex-sans/latin-600.css';
import type { CableTargetResult, RackIntent, RackViewModel } from '#rack/model';
import { createRackScene, type RackScene, type RackTranslator } from '#rack/scene';
import texts from '../../../src/i18n/locales/en/rack.json';
import { createFullRoom, createPowerFailureRoom } from './fixture-rooms.ts';

/** The objects that this page exposes to the benchmark and browser tests. */
export interface RoomPage {
  readonly scene: RackScene;
  readonly viewModel: RackViewModel;
  readonly intents: RackIntent[];
  readonly readyAfterMs: number;
  readonly rooms: { readonly failure: () => RackViewModel; readonly full: () => RackViewModel };
}

declare global {
  interface Window {
    __room?: RoomPage;
  }
}

const translate: RackTranslator = (key, values = {}) => {
  let found: unknown = texts;
  for (const part of key.split('.')) found = (found as Record<string, unknown>)[part];
  return String(found).replace(/\{\{(\w+)\}\}/g, (_, name: string) => String(values[name] ?? ''));
};

/** Approximates the engine's rules: a valid target is a free, compatible port on another device. */
function listTargets(viewModel: RackViewModel, from: string): CableTargetResult[] {
  const all = viewModel.devices.flatMap((device) => device.ports.map((port) => ({ device, port })));
  const start = all.find((each) => each.port.id === from);
  if (start === undefined) return [];
  const mates: Record<string, string> = {
    rj45: 'rj45',
    fc: 'fc',
    scsi: 'scsi',
    inlet: 'outlet',
    outlet: 'inlet',
  };
  const kinds = { rj45: 'lan', fc: 'fc', scsi: 'scsi', inlet: 'power', outlet: 'power' } as const;
  return all
    .filter((each) => each.device !== start.device)
    .map((each) => {
      const fits = mates[start.port.portKind] === each.port.portKind;
      const ok = fits && each.port.cable === null;
      const note = ok ? '' : fits ? 'This port is already in use.' : 'This plug does not fit.';
      return { port: each.port.id, ok, cableKind: kinds[start.port.portKind], note };
    });
}

const query = new URLSearchParams(location.search);
const parent = document.getElementById('rack');
if (parent === null) throw new Error('no #rack');
const viewModel = query.get('room') === 'full' ? createFullRoom() : createPowerFailureRoom();
const intents: RackIntent[] = [];
const reducedMotion = query.get('motion') === 'none';
const scene = await createRackScene({
  parent,
  viewModel,
  text: translate,
  reducedMotion: () => reducedMotion,
  onIntent: (intent) => intents.push(intent),
  getLegalTargets: (port) => listTargets(viewModel, port),
});
if (query.get('side') === 'front') scene.setView('front');
await scene.screenshotReady();
window.__room = {
  scene,
  viewModel,
  intents,
  readyAfterMs: performance.now(),
  rooms: { failure: createPowerFailureRoom, full: createFullRoom },
};
