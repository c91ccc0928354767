import { useRef, useState } from 'react';
import { useMove } from 'react-aria';
import { useTranslation } from 'react-i18next';

const KEYBOARD_STEP = 5;

/** Resizes the stage. Values are percentages. A drag takes effect when it ends, because the racks are slow to redraw. */
export function StageDivider(props: {
  readonly value: number;
  readonly range: readonly [min: number, max: number];
  readonly onChange: (value: number) => void;
}) {
  const { t } = useTranslation('room');
  const { value, range, onChange } = props;
  const [min, max] = range;
  const divider = useRef<HTMLDivElement>(null);
  const target = useRef(value);
  const [preview, setPreview] = useState<number | null>(null);
  const getClampedTarget = () => Math.min(max, Math.max(min, target.current));
  const { moveProps } = useMove({
    onMoveStart() {
      target.current = value;
    },
    onMove({ deltaX, pointerType }) {
      const width = divider.current?.parentElement?.clientWidth ?? 1;
      target.current += deltaX * (pointerType === 'keyboard' ? KEYBOARD_STEP : 100 / width);
      setPreview(getClampedTarget());
    },
    onMoveEnd() {
      setPreview(null);
      onChange(Math.round(getClampedTarget()));
    },
  });
  return (
    <div
      {...moveProps}
      ref={divider}
      className="stage-divider"
      role="separator"
      tabIndex={0}
      aria-orientation="vertical"
      aria-label={t('stage.divider')}
      aria-valuemin={min}
      aria-valuemax={max}
      aria-valuenow={value}
      style={{ insetInlineStart: `${preview ?? value}%` }}
    />
  );
}
