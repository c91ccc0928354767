import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { measureSurroundings } from './bubble-surroundings.ts';
import { elementBounds, type Guidance, isDefinitionOpen, POLL_MS } from './guidance.ts';
import { isSameRect, type PageRect, placeBubble } from './place-bubble.ts';

/** Shows the goal, the instruction, its values and its reason, in the position that covers the least. */
export function CoachBubble(props: {
  readonly guidance: Guidance;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation(['coach', 'room']);
  const { guidance } = props;
  const box = useRef<HTMLElement>(null);
  // The bubble expands again for the next instruction.
  const [minimizedAt, setMinimizedAt] = useState<string | null>(null);
  const instruction = `${guidance.goal} ${guidance.what}`;
  const isMinimized = minimizedAt === instruction;
  const place = usePlacement(box, guidance);
  const sizeLabel = t(isMinimized ? 'expand' : 'minimize');
  return (
    <section
      ref={box}
      className="coach-bubble"
      data-minimized={isMinimized}
      aria-label={t('room:coach.title')}
      style={place === null ? { visibility: 'hidden' } : { left: place.left, top: place.top }}
    >
      <span className="coach-tools">
        <IconButton label={sizeLabel} onClick={() => setMinimizedAt(isMinimized ? null : instruction)}>
          {isMinimized ? t('room:coach.title') : '–'}
        </IconButton>
        <IconButton label={t('room:coach.switchOff')} onClick={props.onClose}>
          ✕
        </IconButton>
      </span>
      <GuidanceText guidance={guidance} />
      <div className="coach-row">{props.children}</div>
    </section>
  );
}

function GuidanceText({ guidance }: { readonly guidance: Guidance }) {
  const { goal, what, values = [], why } = guidance;
  return (
    <div className="coach-text" aria-live="polite" aria-atomic="true">
      {goal !== undefined && <p className="coach-goal">{goal}</p>}
      <p className="coach-what">
        <CodeText text={what} />
      </p>
      {values.length > 0 && (
        <dl className="coach-values">
          {values.map(({ label, value, isCurrent }) => (
            <div key={`${label} ${value}`} data-current={isCurrent}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      )}
      {why !== undefined && (
        <p className="coach-why">
          <GlossaryText text={why} />
        </p>
      )}
    </div>
  );
}

function IconButton(props: {
  readonly label: string;
  readonly onClick: () => void;
  readonly children: string;
}) {
  return (
    <ActionButton
      size="small"
      kind="quiet"
      aria-label={props.label}
      title={props.label}
      onPress={props.onClick}
    >
      {props.children}
    </ActionButton>
  );
}

function usePlacement(box: { readonly current: HTMLElement | null }, guidance: Guidance): PageRect | null {
  const [place, setPlace] = useState<PageRect | null>(null);
  useLayoutEffect(() => {
    const update = () => {
      if (box.current === null || isDefinitionOpen()) return;
      const { width, height } = elementBounds(box.current);
      const size = { width, height };
      const view = { width: innerWidth, height: innerHeight };
      const next = placeBubble(measureSurroundings(guidance, size), size, view);
      setPlace((now) => (now !== null && isSameRect(now, next) ? now : next));
    };
    update();
    // Menus and notices can appear while the guidance stays the same.
    const timer = setInterval(update, POLL_MS);
    return () => clearInterval(timer);
  }, [box, guidance]);
  return place;
}
