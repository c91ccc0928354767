export const Button = () => <button type="button" className="app-button" />;
