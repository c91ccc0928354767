import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { describeReason } from '#content';
import { computerOn, type PlugTarget, plugTargets } from '#domain/selectors';
import { onLanguageChange, translate } from '#i18n';
import { type LegalTarget, type RackIntent, viewModelOf } from '#rack/model';
import type { RackScene, RackSceneOptions } from '#rack/scene';
import type { Session } from '#session';
import { isMotionReduced } from '#ui';
import { holdPower, plugIn, pressPower, replaceDisk, unplug } from './act.ts';
import { notify } from './notices.ts';
import { loadSceneCode, type SceneCode } from './scene-code.ts';

/** Callbacks from the rack room to the screen that contains it. */
export interface RoomNeeds {
  readonly onOpenScreen: (node: string) => void;
  readonly onUnavailable: () => void;
}

/** Why the scene is unavailable: no WebGL, a failed download, or a lost context that may be restored. */
export type RoomTrouble = 'noWebgl' | 'noCode' | 'lostContext';

/** Creates the rack scene and syncs it with the session. `scene` is null while loading or after an error. */
export function useRoomScene(
  session: Session,
  needs: RoomNeeds,
): {
  /** Attach this ref to the element that the scene should fill. */
  readonly box: RefObject<HTMLDivElement | null>;
  readonly scene: RackScene | null;
  readonly trouble: RoomTrouble | null;
} {
  const box = useRef<HTMLDivElement>(null);
  const latest = useRef(needs);
  latest.current = needs;
  const [scene, setScene] = useState<RackScene | null>(null);
  const [trouble, setTrouble] = useState<RoomTrouble | null>(null);

  // A layout effect starts loading before the first paint. A regular effect would delay the scene.
  useLayoutEffect(() => {
    const parent = box.current;
    if (parent === null) return;
    let isWanted = true;
    let built: RackScene | null = null;
    const show = (next: RackScene | null, why: RoomTrouble | null) => {
      setScene(next);
      setTrouble(why);
      if (why !== null) latest.current.onUnavailable();
    };
    const giveUp = (why: RoomTrouble) => {
      if (!isWanted) return;
      built?.destroy();
      built = null;
      show(null, why);
    };
    const onIntent = (intent: RackIntent) => {
      // Clicking the background clears the device highlight.
      if (intent.type === 'select' && intent.device === null) built?.focusDevice(null);
      carryOut(session, intent, latest.current.onOpenScreen);
    };
    const take = (made: RackScene) => {
      if (!isWanted) return made.destroy();
      built?.destroy();
      built = made;
      show(made, null);
      // The benchmark uses this mark as the time when the rack room becomes interactive.
      void made.screenshotReady().then(() => performance.mark('room-playable'));
    };
    const build = (code: SceneCode) => {
      const onAway = (isAway: boolean) => (isAway ? show(null, 'lostContext') : show(built, null));
      const options = { ...optionsFor(session, parent), onIntent, onAway, onBlurred: () => build(code) };
      code.createRackScene(options).then(take, () => giveUp('noWebgl'));
    };
    loadSceneCode().then(build, () => giveUp('noCode'));
    return () => {
      isWanted = false;
      setScene(null);
      built?.destroy();
    };
  }, [session]);

  useFollowing(scene, session);
  return { box, scene, trouble };
}

/** Updates the scene when the world or the language changes. */
function useFollowing(scene: RackScene | null, session: Session): void {
  useEffect(() => {
    if (scene === null) return;
    scene.update(viewModelOf(session.frame().world));
    const stops = [
      session.subscribe((frame) => {
        const viewModel = viewModelOf(frame.world);
        if (frame.jump) scene.rebuild(viewModel);
        else scene.update(viewModel);
      }),
      onLanguageChange(() => scene.setText(rackText)),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [scene, session]);
}

const rackText = (key: string, values: Readonly<Record<string, string | number>> = {}): string =>
  translate(`rack:${key}`, values);

function optionsFor(session: Session, parent: HTMLElement): Omit<RackSceneOptions, 'onIntent'> {
  return {
    parent,
    viewModel: viewModelOf(session.frame().world),
    text: rackText,
    reducedMotion: () => isMotionReduced(),
    onRefused: (_port, note) => {
      if (note !== '') notify('refused', note);
    },
    getLegalTargets: (port, cable, lifted) =>
      plugTargets(session.frame().world, port, cable, lifted).map(withNote),
  };
}

/** Converts a candidate port to a drop target for cable dragging, with any rejection reason or warning. */
function withNote({ port, cableKind, verdict }: PlugTarget): LegalTarget {
  const reason = verdict.ok ? verdict.warnings[0] : verdict;
  const note = reason === undefined ? '' : describeReason(reason, translate);
  return { port, ok: verdict.ok, cableKind, note };
}

function carryOut(session: Session, intent: RackIntent, openScreen: (node: string) => void): void {
  switch (intent.type) {
    case 'connect':
      plugIn(session, intent.from, intent.to, intent.cableKind);
      return;
    case 'disconnect':
      unplug(session, intent.port);
      return;
    case 'pressPower':
      pressPower(session, intent.device);
      return;
    case 'holdPower':
      holdPower(session, intent.device);
      return;
    case 'replaceDisk': {
      const { world } = session.frame();
      const device = world.entities.device[intent.device];
      const computer = computerOn(world, intent.device);
      if (device !== undefined && computer !== undefined) replaceDisk(session, computer.name, device.name);
      return;
    }
    case 'openConsole': {
      const computer = computerOn(session.frame().world, intent.device);
      if (computer !== undefined) openScreen(computer.name);
      return;
    }
    case 'select':
      return;
  }
}
