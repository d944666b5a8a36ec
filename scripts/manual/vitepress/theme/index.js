import theme from "vitepress/theme-without-fonts";
import "./tokens.css";
import "./manual.css";
import "./home.css";

// biome-ignore lint/style/noDefaultExport: VitePress requires it.
export default theme;
