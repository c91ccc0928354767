import { dequal } from 'dequal/lite';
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
      {hotspots.map((hotspot) => (
        <HotspotButton
          key={keyOf(hotspot.selection)}
          hotspot={hotspot}
          scale={scale}
          isSelected={isSameSelection(hotspot.selection, selection)}
          isRelated={related.some((other) => isSameSelection(other, hotspot.selection))}
          isTabStop={hotspot === entry}
          onFocus={setFocused}
          onSelect={onSelect}
        />
      ))}
    </div>
  );
});

/** Compares its props by value, because each layout creates new hotspots, of which few have changed. */
const HotspotButton = memo(function HotspotButton(props: {
  readonly hotspot: Hotspot;
  readonly scale: number;
  readonly isSelected: boolean;
  readonly isRelated: boolean;
  readonly isTabStop: boolean;
  readonly onFocus: (selection: Selection) => void;
  readonly onSelect: (selection: Selection | null) => void;
}) {
  const { hotspot, scale, isSelected } = props;
  const { x, y, width, height } = hotspot.bounds;
  return (
    <PlainButton
      data-selection={keyOf(hotspot.selection)}
      aria-label={hotspot.description}
      aria-pressed={isSelected}
      title={hotspot.description}
      tabIndex={props.isTabStop ? 0 : -1}
      style={{
        left: x * scale,
        top: y * scale,
        width: width * scale,
        height: (hotspot.headerHeight ?? height) * scale,
      }}
      onFocus={() => props.onFocus(hotspot.selection)}
      onPress={() => props.onSelect(isSelected ? null : hotspot.selection)}
    >
      {(isSelected || props.isRelated) && (
        <span className="cluster-mark" style={{ height: height * scale }} />
      )}
    </PlainButton>
  );
}, dequal);
