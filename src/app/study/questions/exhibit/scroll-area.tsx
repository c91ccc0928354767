import { type ReactNode, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useElementSize } from '../../../shell/use-element-size.ts';

/** Keeps an exhibit at its full size. If it does not fit, it scrolls by touch, pointer or arrow keys. */
export function ScrollArea({
  labelId,
  children,
}: {
  readonly labelId: string;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('practice');
  const area = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);
  const [visible, whole] = [useElementSize(area), useElementSize(content)];
  return (
    <>
      {/* Phones hide scroll bars, so nothing else would indicate that there is more to see. */}
      {whole.width > visible.width + 1 && <p className="exhibit-hint">{t('exhibit.scroll')}</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll the area */}
      <div ref={area} className="exhibit-scroll" role="group" aria-labelledby={labelId} tabIndex={0}>
        <div ref={content}>{children}</div>
      </div>
    </>
  );
}
