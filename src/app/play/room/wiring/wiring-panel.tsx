import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { ErrorBoundary } from '../../../shell/error-boundary.tsx';
import { usePanelFocus } from '../use-panel-focus.ts';
import { WiringList, type WiringListProps } from './wiring-list.tsx';

/** Shows the wiring list as an overlay and focuses it. Escape closes it and restores focus. */
export function WiringPanel(props: WiringListProps) {
  const { t } = useTranslation('room');
  const panel = useRef<HTMLDivElement>(null);
  usePanelFocus(panel, true, '[data-cell][tabindex="0"]');
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape from any focused descendant
    <div
      ref={panel}
      className="wiring-panel"
      data-window=""
      tabIndex={-1}
      onKeyDown={(event) => {
        const isInside = event.target instanceof Element && event.target.closest('dialog') === null;
        if (event.key !== 'Escape' || event.defaultPrevented || !isInside) return;
        event.preventDefault();
        props.onClose();
      }}
    >
      <ErrorBoundary name={t('wiring.title')}>
        <WiringList {...props} />
      </ErrorBoundary>
    </div>
  );
}
