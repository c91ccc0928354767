import {
  type RefObject,
  useCallback,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import { useTranslation } from 'react-i18next';
import {
  type ClusterSnapshot,
  type Disclosure,
  getClusterSnapshot,
  listObjectsUsingDevice,
} from '#cluster-view';
import type { World } from '#domain';
import { formatClock } from '#i18n';
import type { WallDrawing } from '#rack/model';
import { type RackScene, WallDisplay } from '#rack/scene';
import type { Session } from '#session';
import { isMotionReduced } from '#ui';
import { getSelectionStore } from '../game/selection.ts';
import { useSettings } from '../services/services.ts';
import { useElementSize } from '../shell/use-element-size.ts';
import { useStore } from '../store/external-store.ts';
import { Hotspots } from './hotspots.tsx';
import { layoutWall } from './layout-wall.ts';
import { PhaseStrip } from './phase-strip.tsx';
import './cluster-view.css';

interface ClusterDisplayProps {
  readonly session: Session;
  readonly disclosure: Disclosure;
  /** The room that animates the display. Without it, the display shows the same information but is still. */
  readonly scene: RackScene | null;
}

/** The wall display with the live cluster view, and the phase strip below it. */
export function ClusterDisplay({ session, disclosure, scene }: ClusterDisplayProps) {
  const { t, i18n } = useTranslation('cluster-view');
  const [{ textSize }] = useSettings();
  const store = getSelectionStore(session);
  const selection = useStore(store);
  const world = useSampledWorld(session, disclosure);
  const snapshot = getClusterSnapshot(world, disclosure);
  const viewport = useRef<HTMLDivElement>(null);
  const size = useElementSize(viewport);
  const { startsAtMs } = world;
  const now = hasCountdown(snapshot) ? world.now : 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the layout contains text in the current language
  const layout = useMemo(() => {
    const formatTime = (at: number) => formatClock(startsAtMs + at);
    return size.width === 0
      ? null
      : layoutWall({ snapshot, selection, size, textScale: textSize / 100, now, formatTime });
  }, [snapshot, selection, size, textSize, now, startsAtMs, i18n.language]);
  const related = useMemo(
    () =>
      selection?.kind === 'device'
        ? listObjectsUsingDevice(session.frame().world, snapshot.model, selection.id)
        : [],
    [session, snapshot, selection],
  );
  const wall = useWallDisplay(session, viewport, scene, layout?.drawing ?? null);
  return (
    <section className="cluster-view" aria-label={t('title')}>
      <h2 className="u-hidden">{t('title')}</h2>
      <div className="cluster-display" ref={viewport}>
        <p className="u-hidden">{layout?.summary}</p>
        <div ref={wall} aria-hidden="true" />
        {layout !== null && (
          <Hotspots
            hotspots={layout.hotspots}
            scale={layout.drawing.scale}
            label={t('objects')}
            selection={selection}
            related={related}
            onSelect={store.set}
          />
        )}
      </div>
      <PhaseStrip world={world} snapshot={snapshot} />
    </section>
  );
}

function hasCountdown({ model }: ClusterSnapshot): boolean {
  return (
    model.quorum?.challenge != null || model.nlb?.hosts.some(({ drainsAt }) => drainsAt !== null) === true
  );
}

/** Returns the world, but rerenders only when the view changes or a displayed duration reaches a new second. */
function useSampledWorld(session: Session, disclosure: Disclosure): World {
  const subscribe = useCallback((listener: () => void) => session.subscribe(listener), [session]);
  const sample = useRef<{ world: World; snapshot: ClusterSnapshot; second: number } | null>(null);
  return useSyncExternalStore(subscribe, () => {
    const { world } = session.frame();
    const snapshot = getClusterSnapshot(world, disclosure);
    const origin = snapshot.recovery?.phases.find(({ endedAt }) => endedAt === null)?.startedAt ?? null;
    const second =
      origin === null && !hasCountdown(snapshot) ? 0 : Math.floor((world.now - (origin ?? 0)) / 1000);
    if (sample.current?.snapshot !== snapshot || sample.current.second !== second)
      sample.current = { world, snapshot, second };
    return sample.current.world;
  });
}

/** Paints the drawing and keeps its heartbeats moving. Returns the ref for the canvas's parent. */
function useWallDisplay(
  session: Session,
  viewport: RefObject<HTMLElement | null>,
  scene: RackScene | null,
  drawing: WallDrawing | null,
) {
  const [parent, setParent] = useState<HTMLElement | null>(null);
  const [display, setDisplay] = useState<WallDisplay | null>(null);
  useLayoutEffect(() => {
    if (parent === null || viewport.current === null) return;
    const created = new WallDisplay({
      parent,
      viewport: viewport.current,
      reducedMotion: () => isMotionReduced(),
    });
    const unsubscribe = session.subscribe(({ world }) => created.setTime(world.now));
    setDisplay(created);
    return () => {
      unsubscribe();
      created.destroy();
    };
  }, [session, parent, viewport]);
  useLayoutEffect(() => display?.attach(scene?.wallSprites ?? null), [display, scene]);
  useLayoutEffect(() => {
    if (drawing !== null) display?.show(drawing);
  }, [display, drawing]);
  return setParent;
}
