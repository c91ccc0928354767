import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { classNames, useResizeObserver } from '#ui';

const FONT_PERCENTAGES = [100, 94, 88, 82, 76, 70, 64, 58, 52];

function fitText(box: HTMLElement): void {
  for (const percentage of FONT_PERCENTAGES) {
    box.style.fontSize = `${percentage}%`;
    if (box.scrollHeight <= box.clientHeight) return;
  }
}

/** Shows its content at the largest font size that needs no scrolling. */
export function FittedBox(props: { readonly className?: string; readonly children: ReactNode }) {
  const ref = useRef<HTMLDivElement>(null);
  useResizeObserver(ref, fitText);
  useLayoutEffect(() => {
    const box = ref.current;
    if (box === null) return;
    const fit = () => fitText(box);
    const observer = new MutationObserver(fit);
    observer.observe(box, { subtree: true, childList: true, characterData: true });
    document.fonts.addEventListener('loadingdone', fit);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', fit);
    };
  }, []);
  return (
    <div ref={ref} className={classNames('presenter-box', props.className)}>
      {props.children}
    </div>
  );
}
