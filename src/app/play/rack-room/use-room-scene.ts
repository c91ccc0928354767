import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { type Disclosure, findRelatedHardware, getClusterSnapshot, selectDevice } from '#cluster-view';
import { describeReason } from '#content';
import type { World } from '#domain';
import {
  evaluatePlugCandidates,
  findComputerByDevice,
  getUpsRuntimeMs,
  type PlugCandidate,
  rows,
} from '#domain/selectors';
import { onLanguageChange, translate } from '#i18n';
import {
  buildRackViewModel,
  type CableTargetResult,
  type RackHighlight,
  type RackIntent,
  type RackSide,
  type RackViewModel,
} from '#rack/model';
import type { RackScene, RackSceneOptions } from '#rack/scene';
import { getLevelActivity, type Session } from '#session';
import { isMotionReduced } from '#ui';
import { getDeviceBadgeStore, getMarkedHardwareStore, getSelectionStore } from '../../game/selection.ts';
import { getRackAnnotations } from '../cluster-view/rack-annotations.ts';
import { showNotice } from '../messages/notices.ts';
import { buildOfficeView } from '../office/office-view.ts';
import { buildCartView, listPlaces, moveTo } from './cart-offers.ts';
import { openSparesCart } from './cart-store.ts';
import {
  plugInCable,
  submitPowerButtonHold,
  submitPowerButtonPress,
  submitSystemDiskReplacement,
  unplugCable,
} from './hardware-commands.ts';
import { resetBreaker } from './part-commands.ts';
import { loadSceneModule, type SceneModule } from './scene-module.ts';

/** Callbacks from the rack room to the screen that contains it. */
export interface RoomCallbacks {
  readonly onOpenScreen: (node: string) => void;
  readonly onUnavailable: (error: RoomSceneError) => void;
}

/** Why the scene is unavailable: Phaser cannot start, a failed download, or a lost context that may be restored. */
export type RoomSceneError = 'noGraphics' | 'noCode' | 'lostContext';

interface RoomSceneCallbacks extends RoomCallbacks {
  readonly isReadOnly?: boolean;
  readonly onSideChange: (side: RackSide) => void;
  /** Called when the user picks up a cable. */
  readonly onCabling: () => void;
}

/** Creates the rack scene and syncs it with the session. `scene` is null while loading or after an error. */
export function useRoomScene(
  session: Session,
  disclosure: Disclosure,
  callbacks: RoomSceneCallbacks,
): {
  /** Attach this ref to the element that the scene should fill. */
  readonly box: RefObject<HTMLDivElement | null>;
  readonly scene: RackScene | null;
  readonly trouble: RoomSceneError | null;
} {
  const box = useRef<HTMLDivElement>(null);
  const hasCart = callbacks.isReadOnly !== true;
  const latest = useRef(callbacks);
  latest.current = callbacks;
  const [scene, setScene] = useState<RackScene | null>(null);
  const [trouble, setTrouble] = useState<RoomSceneError | null>(null);

  // A layout effect starts loading before the first paint. A regular effect would delay the scene.
  useLayoutEffect(() => {
    const parent = box.current;
    if (parent === null) return;
    let isActive = true;
    let built: RackScene | null = null;
    const show = (next: RackScene | null, reason: RoomSceneError | null) => {
      setScene(next);
      setTrouble(reason);
      if (reason !== null) latest.current.onUnavailable(reason);
    };
    const fail = (reason: RoomSceneError) => {
      if (!isActive) return;
      built?.destroy();
      built = null;
      show(null, reason);
    };
    const onIntent = (intent: RackIntent) => handleIntent(session, intent, latest.current.onOpenScreen);
    const onCreated = (created: RackScene) => {
      if (!isActive) return created.destroy();
      built = created;
      show(created, null);
      // The benchmark uses this mark as the time when the rack room becomes interactive.
      void created.screenshotReady().then(() => performance.mark('room-playable'));
    };
    const build = (code: SceneModule) => {
      const onUnavailable = (isAway: boolean) => (isAway ? show(null, 'lostContext') : show(built, null));
      const options = {
        ...optionsFor(session, parent, () => latest.current.onCabling()),
        viewModel: buildAnnotatedRack(session, disclosure, hasCart),
        office: buildOfficeView(session.frame().world, disclosure),
        onSideChange: (side: RackSide) => latest.current.onSideChange(side),
        letsPageScroll: !hasCart,
        onIntent,
        onUnavailable,
      };
      code.createRackScene(options).then(onCreated, () => fail('noGraphics'));
    };
    loadSceneModule().then(build, () => fail('noCode'));
    return () => {
      isActive = false;
      setScene(null);
      built?.destroy();
    };
  }, [session, disclosure, hasCart]);

  useSceneSync(scene, session, disclosure, hasCart);
  return { box, scene, trouble };
}

function buildAnnotatedRack(session: Session, disclosure: Disclosure, hasCart: boolean): RackViewModel {
  const { world } = session.frame();
  const annotations = getRackAnnotations(world, getClusterSnapshot(world, disclosure).model);
  const rack = buildRackViewModel(world, annotations, disclosure.internals);
  const badges = getDeviceBadgeStore(session).get();
  return {
    ...rack,
    devices: rack.devices.map((device) => ({ ...device, groups: badges.get(device.id) ?? device.groups })),
    cart: hasCart ? buildCartView(session) : undefined,
  };
}

/** Updates the scene when the world, the selection or the language changes. */
function useSceneSync(
  scene: RackScene | null,
  session: Session,
  disclosure: Disclosure,
  hasCart: boolean,
): void {
  useEffect(() => {
    if (scene === null) return;
    const selection = getSelectionStore(session);
    const marked = getMarkedHardwareStore(session);
    let shown: readonly unknown[] = [];
    const getSelected = (): RackHighlight | null => {
      const [{ world }, selected] = [session.frame(), selection.get()];
      if (selected === null) return null;
      const related = findRelatedHardware(world, getClusterSnapshot(world, disclosure).model, selected);
      return selected.kind === 'part' ? { ...related, part: selected.id } : related;
    };
    const highlight = () => scene.setHighlight(getSelected() ?? marked.get());
    const show = (world: World, isJump: boolean) => {
      scene.setOffice(buildOfficeView(world, disclosure));
      // The snapshot is unchanged if only the clock has advanced, but a UPS displays its runtime in minutes.
      const inputs = [getClusterSnapshot(world, disclosure), world.spares, listRuntimes(world).join()];
      if (inputs.every((input, index) => input === shown[index])) return;
      shown = inputs;
      scene[isJump ? 'rebuild' : 'update'](buildAnnotatedRack(session, disclosure, hasCart));
      highlight();
    };
    show(session.frame().world, false);
    const unsubscribers = [
      session.subscribe(({ world, jump }) => show(world, jump)),
      selection.subscribe(highlight),
      selection.subscribe(() => scene.followSelection(getSelected() ?? { devices: [], cables: [] })),
      marked.subscribe(highlight),
      getDeviceBadgeStore(session).subscribe(() =>
        scene.update(buildAnnotatedRack(session, disclosure, hasCart)),
      ),
      onLanguageChange(() => {
        scene.setText(rackText);
        scene.setOffice(buildOfficeView(session.frame().world, disclosure));
        scene.rebuild(buildAnnotatedRack(session, disclosure, hasCart));
      }),
    ];
    return () => {
      for (const stop of unsubscribers) stop();
    };
  }, [scene, session, disclosure, hasCart]);
}

const listRuntimes = (world: World): readonly number[] =>
  rows(world, 'device').map((device) => Math.floor((getUpsRuntimeMs(world, device) ?? 0) / 60_000));

const rackText = (key: string, values: Readonly<Record<string, string | number>> = {}): string =>
  translate(`rack:${key}`, values);

function optionsFor(
  session: Session,
  parent: HTMLElement,
  onCabling: () => void,
): Omit<RackSceneOptions, 'onIntent' | 'viewModel'> {
  return {
    parent,
    getPlaces: (held) => listPlaces(session, held),
    text: rackText,
    reducedMotion: () => isMotionReduced(),
    onRejected: (note) => {
      if (note !== '') showNotice('refused', note);
    },
    getLegalTargets: (port, cable, lifted) => {
      onCabling();
      return evaluatePlugCandidates(session.frame().world, port, cable, lifted).map(toLegalTarget);
    },
  };
}

/** Converts a candidate port to a drop target for cable dragging, with any rejection reason or warning. */
function toLegalTarget({ port, cableKind, verdict }: PlugCandidate): CableTargetResult {
  const reason = verdict.ok ? verdict.warnings[0] : verdict;
  const note = reason === undefined ? '' : describeReason(reason, translate);
  return { port, ok: verdict.ok, cableKind, note };
}

function handleIntent(session: Session, intent: RackIntent, openScreen: (node: string) => void): void {
  switch (intent.type) {
    case 'connect':
      plugInCable(session, intent.from, intent.to, intent.cableKind);
      return;
    case 'disconnect':
      unplugCable(session, intent.port);
      return;
    case 'pressPower':
      submitPowerButtonPress(session, intent.device);
      return;
    case 'holdPower':
      submitPowerButtonHold(session, intent.device);
      return;
    case 'replaceDisk': {
      const { world } = session.frame();
      const device = world.entities.device[intent.device];
      const computer = findComputerByDevice(world, intent.device);
      if (device !== undefined && computer !== undefined)
        submitSystemDiskReplacement(session, computer.name, device.name);
      return;
    }
    case 'openConsole': {
      const computer = findComputerByDevice(session.frame().world, intent.device);
      if (computer !== undefined) openScreen(computer.name);
      return;
    }
    case 'move':
      moveTo(session, intent.held, intent.to);
      return;
    case 'resetBreaker':
      resetBreaker(session, session.frame().world.entities.device[intent.device]?.name ?? '');
      return;
    case 'openCart':
      if (!getLevelActivity(session.level).hasCatalog) openSparesCart(session);
      return;
    case 'selectPart':
      getSelectionStore(session).set({ kind: 'part', id: intent.part });
      return;
    case 'select':
      getSelectionStore(session).set(
        intent.device === null ? null : selectDevice(session.frame().world, intent.device),
      );
      return;
  }
}
