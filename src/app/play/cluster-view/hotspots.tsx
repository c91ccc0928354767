import { type KeyboardEvent, memo, useState } from 'react';
import { isSameSelection, type Selection } from '#cluster-view';
import { PlainButton } from '../../shell/controls/button.tsx';
import type { Hotspot } from './sketch.ts';

interface HotspotsProps {
  readonly hotspots: readonly Hotspot[];
  /** The number of CSS pixels per drawing unit. */
  readonly scale: number;
  readonly label: string;
  readonly selection: Selection | null;
  /** The objects that use the selected device. */
  readonly related: readonly Selection[];
  readonly onSelect: (selection: Selection | null) => void;
}

const keyOf = ({ kind, id }: Selection): string => `${kind}:${id}`;
const steps: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** Transparent buttons over the drawing. They form one tab stop, and the arrow keys move between them. */
export const Hotspots = memo(function Hotspots(props: HotspotsProps) {
  const { hotspots, scale, selection, related, onSelect } = props;
  const [focused, setFocused] = useState<Selection | null>(null);
  const entry = hotspots.find((hotspot) => isSameSelection(hotspot.selection, focused)) ?? hotspots[0];
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const buttons = [...event.currentTarget.querySelectorAll('button')];
    const step = steps[event.key];
    const ends = { Home: 0, End: -1 }[event.key];
    const index =
      step === undefined
        ? ends
        : (buttons.indexOf(event.target as HTMLButtonElement) + step) % buttons.length;
    if (event.key === 'Escape') onSelect(null);
    if (index === undefined) return;
    event.preventDefault();
    buttons.at(index)?.focus();
  };
  if (hotspots.length === 0) return null;
  return (
    <div className="cluster-hotspots" role="toolbar" aria-label={props.label} onKeyDown={onKeyDown}>
      {hotspots.map((hotspot) => {
        const { x, y, width, height } = hotspot.bounds;
        const isSelected = isSameSelection(hotspot.selection, selection);
        const isMarked = isSelected || related.some((other) => isSameSelection(other, hotspot.selection));
        return (
          <PlainButton
            key={keyOf(hotspot.selection)}
            data-selection={keyOf(hotspot.selection)}
            aria-label={hotspot.description}
            aria-pressed={isSelected}
            title={hotspot.description}
            tabIndex={hotspot === entry ? 0 : -1}
            style={{
              left: x * scale,
              top: y * scale,
              width: width * scale,
              height: (hotspot.headerHeight ?? height) * scale,
            }}
            onFocus={() => setFocused(hotspot.selection)}
            onPress={() => onSelect(isSelected ? null : hotspot.selection)}
          >
            {isMarked && <span className="cluster-mark" style={{ height: height * scale }} />}
          </PlainButton>
        );
      })}
    </div>
  );
});
