import copy from 'copy-to-clipboard';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ActionButton, type ActionButtonProps } from './button.tsx';

/** Copies text to the clipboard and reports the result. It also works over plain HTTP, as in a classroom. */
export function CopyButton({
  text,
  ...props
}: Omit<ActionButtonProps, 'onPress'> & { readonly text: string }) {
  const { t } = useTranslation('app');
  const [result, setResult] = useState<'copied' | 'notCopied' | null>(null);
  return (
    <div className="app-row">
      <ActionButton
        {...props}
        onPress={() => void copy(text).then((isCopied) => setResult(isCopied ? 'copied' : 'notCopied'))}
        onBlur={() => setResult(null)}
      />
      <span role="status">{result && t(`shell.${result}`)}</span>
    </div>
  );
}
