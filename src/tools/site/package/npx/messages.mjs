// @ts-check
// The text of the npm package's command, in the language of the user's locale.

const ENGLISH = {
  usage: `Usage: lamplight COMMAND [OPTIONS]

Learn, and host the site:
  lamplight serve [--port N]   Serve the workbench, the lessons and the manual on 127.0.0.1 (default port: 8080)
  lamplight site DIR           Copy them into DIR, for any static host
      --students               With site: leave out answer keys and solutions
      --engine DIR             With serve or site: add an engine of your own (repeatable)
      --source                 With site --engine: publish the engine's source files too
  Example: npx lamplight site public --students

Put figures in your pages (manual/guides/figures.html):
  lamplight figures DOCS... --out DIR [--steps]
                               Check the figures in your pages, and write their posters and scripts to DIR
  lamplight render FILE --stops | --stop N [--no-caption] [--width N] [--font FILE] [--lang en|zh] --output FILE.svg|png|pdf
                               Draw the stops of a figure as images, or as one PDF
  lamplight render FILE [--animate [--width N] [--height N] [--seconds N]] [--step N | --until CONDITION] [--poster] [--lang en|zh] [--output FILE.svg]
                               Draw a script, scenario or link as SVG
      --figure N               With render: choose a figure, if FILE is a page that has several
  Example: npx lamplight figures docs --out static/lamplight
           npx lamplight render raft/calm --until "any node leads" --output raft.svg

Grade a class (manual/guides/teaching.html):
  lamplight grade lab/NAME FILE... [--seeds 100..150] [--script FILE.lamp]
                               Run a lab's checks on source files, saved runs or links, with further seeds and scripts of your own
  lamplight grade foundations/LESSON#NUMBER LINK...
                               Grade solutions to a challenge of the foundations course
  lamplight grade NAME --class SHEET|FOLDER [--links COLUMN] [--encoding NAME] [--json]
                               Grade either of those for a whole class, and print CSV
  Example: npx lamplight grade lab/broadcast --class submissions/ > grades.csv

Watch your own Rust protocol (manual/guides/your-protocol.html):
  lamplight build [CRATE] [--out DIR] [--dev] [--source | --no-source]
                               Compile it into an engine (default: CRATE/target/engine)
      --source                 With build: add your source files, so that the workbench shows the lines that ran
  Example: npx lamplight build && npx lamplight serve --engine target/engine

Commands such as run, check, search and test belong to the native CLI (manual/reference/cli.html#installing).
To read the manual, run \`npx lamplight serve\` and open manual/ at the address that it prints. \`lamplight --version\` prints the version.`,
  unknown: 'Unknown command "{}".',
  native: `Unknown command "{}" in the npm package. It belongs to the native CLI.
Download that from a release, or run \`cargo install --git URL lamplight\`. Then call it without npx.
For the steps, run \`npx lamplight serve\` and open manual/reference/cli.html#installing.`,
  arguments: "Invalid arguments: {}",
  small: 'The package lamplight-figures has no command "{}". Install the package lamplight in its place.',
  partial: "This is a partial package. `grade`, `--students` and `--engine` need the whole one, which `make package` builds without FAMILY.",
  port: 'Invalid port "{}". Use a number from 0 to 65535.',
  serving: "Lamplight is at {} (Ctrl-C stops it)",
  portTaken: "Port {} is in use, so the next free one was chosen.",
  manual: "The manual is at {}manual/",
  cannotServe: "Cannot start the server: {}. Choose another port with --port.",
  copied: "Copied the site to {}. Upload that directory to any static host.",
  answersLeft: "The site was copied, but these earlier files may hold answers. Remove them before you upload it:\n{}",
  cannotCopy: "Cannot copy the site: {}",
  built: "Built the engine for {}. To open it, run: npx lamplight serve --engine {}",
  noEngine: "{} is missing. Run `npx lamplight build`, and pass the directory that it wrote.",
  nameTaken: 'The protocol name "{}" is taken. Choose another NAME.',
  noLibrary: "There is no library crate in {}. Name the directory that has your protocol's Cargo.toml.",
  noDependency: "Add these dependencies to Cargo.toml: {}",
  noTool: "Cannot run {} ({}). Building an engine needs Rust, which rustup installs.",
  noTarget: "Rust's WebAssembly target is missing. Run:\n  rustup target add {}",
  noBindgen: "wasm-bindgen is missing. Run:\n  cargo install --locked wasm-bindgen-cli --version {}",
  otherBindgen: "wasm-bindgen is version {}, but the crate needs {}. Set WASM_BINDGEN to the path of that version, or run:\n  cargo install --locked wasm-bindgen-cli --version {}",
  toolFailed: "{} failed; see its messages above.",
  noMacro: "The crate defines no engine. Add `lamplight_sdk::engine!(YourProtocol);` to its library.",
  trapped: "The protocol panicked in one of its scenarios. Run `cargo test` to see how.",
  prepared: "Figures checked: {}. Wrote {} MB to {}. Load its lamplight.js in your pages.",
  warning: "warning: {}",
  nothingWritten: "Nothing was written.",
  noDocs: "{} does not exist.",
  noFigures: "Found no `lamplight` code block or <lamplight-cluster> in the Markdown, MDX, reST or HTML files of {}.",
  emptyFile: "{} is empty.",
  tooLarge: "{} is larger than {} MB.",
  notText: "{} is not text in UTF-8. Save it as UTF-8.",
  noEndTag: "</lamplight-cluster> is missing.",
  attribute: 'Unknown attribute "{}". Use one of: {}.',
  fenceSource: "A code block runs its own script. For {}, write a <lamplight-cluster>.",
  emptyFence: "The block is empty. Start its script with a line such as `protocol raft`.",
  mkdocsFence: "MkDocs does not recognize a fence that has attributes. Move them to a `figure` line in the script.",
  sameFence: "Another block has the same script with other attributes. Move them to a `figure` line in the script.",
  noFile: 'src="{}" is missing or empty. Give its path relative to this file.',
  sameSource: 'src="{}" names another file on another page. Rename one, because a copy of each is published under its src.',
  unknownRun: "This figure is computed or remote, so its run is not checked, and every engine is copied.",
  ownEngine: "This figure has its own engine, so only its attributes are checked.",
  noMachine: 'The run has no machine "{}".',
  stillPoster: "The poster is a still. {}",
  sameStop: "This stop has the same picture as the one before. Wait for an effect with `expect` or `when` above this `say`.",
  moreSteps: "… and {} more steps",
  drawing: "Drawing the figure in {}, line {}",
  noStep: "The run ends after {} steps, so it has no step {}.",
  neverHolds: '"{}" does not come true in this run.',
  whichFigure: "Choose one of the figures in {}:\n{}",
  figureOfPage: "--figure needs a Markdown, MDX, reST or HTML file.",
  notDrawable: "render cannot draw a figure that is computed or has its own engine.",
  noStops: 'This run has no stops. Add a line such as `say "TEXT"` to its script, or use --step or --until.',
  noStop: "The figure's last stop is number {}, so it has no stop {}.",
  stopsNeedOutput: "--stops writes several images. Name them with --output, as in --output story.png.",
  stopFormat: "Cannot write {}. The name must end in .svg, .png or .pdf.",
  needsStops: "--{} needs --stops or --stop.",
  eitherFlag: "Use either --{} or --{}.",
  notFont: "{} is not a TrueType or OpenType font.",
  noGlyph: "No font has these characters: {}. Add --font with a font file that has them, or write SVG. For Chinese, Noto Sans CJK is found once it is installed (fonts-noto-cjk in Debian).",
  onlySvg: "Cannot write {}, because this picture is SVG. End the name in .svg, or use --stops or --stop for PNG and PDF. The script editor saves a GIF.",
  someStops: "An animation shows every stop, but this figure's `start` or `end` leaves some out. Remove the attribute, or use --stops.",
  noSource: '"{}" is not a file, a link or a scenario such as raft/calm.',
  integer: "--{} must be an integer from {} to {}.",
  language: 'Unknown language "{}", using English. Choose en or zh.',
  stepAndUntil: "Use either --step or --until.",
  sizeOfStill: "--width and --height need --animate, as does --seconds.",
  endsAtStop: "This animation ends at the script's last `say`. Omit --step and --until.",
  noEnd: "Nothing happens before the animation ends. Choose its end with --step or --until.",
  noMoment: "Choose the step to draw with --step or --until, or add --animate or --stops.",
  ownInput: "{} is an input of this command, so nothing was written. Choose another output.",
  sameOutput: "{} and {} are the same file, so nothing was written. Choose another output.",
  notDirectory: "{} is not a directory.",
  conflicts: "Nothing was copied, because these paths were not written by Lamplight or have been edited. Move them, or choose another directory:\n{}",
};

/** @type {typeof ENGLISH} */
const CHINESE = {
  usage: `用法：lamplight COMMAND [OPTIONS]

学习与部署站点：
  lamplight serve [--port N]   在 127.0.0.1 上提供工作台、课程和手册（默认端口：8080）
  lamplight site DIR           将它们复制到 DIR，可部署到任意静态托管服务
      --students               用于 site：不包含参考答案和解法
      --engine DIR             用于 serve 或 site：加入你自己的引擎（可重复）
      --source                 用于 site --engine：同时发布引擎的源文件
  示例：npx lamplight site public --students

在页面中插图（manual/guides/figures.zh.html）：
  lamplight figures DOCS... --out DIR [--steps]
                               检查页面中的图，并将预览图和所需脚本写入 DIR
  lamplight render FILE [--animate [--width N] [--height N] [--seconds N]] [--step N | --until CONDITION] [--poster] [--lang en|zh] [--output FILE.svg]
                               将脚本、场景或链接绘制为 SVG
  lamplight render FILE --stops | --stop N [--no-caption] [--width N] [--font FILE] [--lang en|zh] --output FILE.svg|png|pdf
                               将图的讲解点绘制为图片，或合为一个 PDF
      --figure N               用于 render：当 FILE 是含有多张图的页面时，选择其中一张
  示例：npx lamplight figures docs --out static/lamplight
        npx lamplight render raft/calm --until "any node leads" --lang zh --output raft.svg

为全班评分（manual/guides/teaching.zh.html）：
  lamplight grade lab/NAME FILE... [--seeds 100..150] [--script FILE.lamp]
                               对源文件、保存的运行或链接执行实验的检查，可另加你自己的种子和脚本
  lamplight grade foundations/LESSON#NUMBER LINK...
                               为基础课程的挑战评分
  lamplight grade NAME --class SHEET|FOLDER [--links COLUMN] [--encoding NAME] [--json]
                               为全班的实验或挑战评分，并输出 CSV
  示例：npx lamplight grade lab/broadcast --class submissions/ > grades.csv

演示你自己的 Rust 协议（manual/guides/your-protocol.zh.html）：
  lamplight build [CRATE] [--out DIR] [--dev] [--source | --no-source]
                               将它编译为引擎（默认：CRATE/target/engine）
      --source                 用于 build：附带源文件，以便工作台显示执行过的代码行
  示例：npx lamplight build && npx lamplight serve --engine target/engine

run、check、search、test 等命令属于原生命令行工具（manual/reference/cli.zh.html#installing）。
要阅读手册，请运行 \`npx lamplight serve\`，再打开它输出的地址下的 manual/index.zh.html。\`lamplight --version\` 输出版本号。`,
  unknown: "未知命令“{}”。",
  native: `未知命令“{}”：它属于原生命令行工具，npm 包不提供。
请从发布页下载该工具，或运行 \`cargo install --git URL lamplight\`，之后直接调用，不要加 npx。
安装步骤：运行 \`npx lamplight serve\`，再打开 manual/reference/cli.zh.html#installing。`,
  arguments: "参数无效：{}",
  small: "lamplight-figures 包没有“{}”命令。请改为安装 lamplight 包。",
  partial: "这是只含部分协议的包。`grade`、`--students` 和 `--engine` 需要完整的包；运行 `make package` 时不指定 FAMILY 即可构建。",
  port: "端口“{}”无效。请使用 0 到 65535 之间的整数。",
  serving: "Lamplight 已启动：{} （按 Ctrl-C 停止）",
  portTaken: "端口 {} 已被占用，已改用下一个空闲端口。",
  manual: "手册：{}manual/index.zh.html",
  cannotServe: "无法启动服务器：{}。请用 --port 指定其他端口。",
  copied: "站点已复制到 {}。可将该目录上传到任意静态托管服务。",
  answersLeft: "站点已复制，但以下原有文件可能含有答案。请先删除它们再上传：\n{}",
  cannotCopy: "无法复制站点：{}",
  built: "已构建 {} 的引擎。要打开它，请运行：npx lamplight serve --engine {}",
  noEngine: "缺少 {}。请运行 `npx lamplight build`，并指定它生成的目录。",
  nameTaken: "协议名“{}”已被占用。请换一个 NAME。",
  noLibrary: "{} 中没有库 crate。请指定协议的 Cargo.toml 所在的目录。",
  noDependency: "请在 Cargo.toml 中添加以下依赖：{}",
  noTool: "无法运行 {}（{}）。构建引擎需要 Rust，可用 rustup 安装。",
  noTarget: "缺少 Rust 的 WebAssembly 编译目标。请运行：\n  rustup target add {}",
  noBindgen: "缺少 wasm-bindgen。请运行：\n  cargo install --locked wasm-bindgen-cli --version {}",
  otherBindgen: "wasm-bindgen 的版本是 {}，而此 crate 需要 {}。请将 WASM_BINDGEN 设为该版本的路径，或运行：\n  cargo install --locked wasm-bindgen-cli --version {}",
  toolFailed: "{} 运行失败，请查看上面的输出。",
  noMacro: "此 crate 没有定义引擎。请在库中加入 `lamplight_sdk::engine!(YourProtocol);`。",
  trapped: "协议在某个场景中发生了 panic。请运行 `cargo test` 查看经过。",
  prepared: "已检查 {} 张图，并将 {} MB 写入 {}。请在页面中加载其中的 lamplight.js。",
  warning: "警告：{}",
  nothingWritten: "未写入任何文件。",
  noDocs: "{} 不存在。",
  noFigures: "{} 的 Markdown、MDX、reST 和 HTML 文件中没有 `lamplight` 代码块或 <lamplight-cluster>。",
  emptyFile: "{} 是空文件。",
  tooLarge: "{} 超过 {} MB。",
  notText: "{} 不是 UTF-8 文本，请另存为 UTF-8。",
  noEndTag: "缺少 </lamplight-cluster>。",
  attribute: "未知属性“{}”。可用的属性：{}。",
  fenceSource: "代码块只运行其中的脚本。要使用 {}，请改用 <lamplight-cluster>。",
  emptyFence: "代码块为空。脚本应以 `protocol raft` 这样的一行开头。",
  mkdocsFence: "MkDocs 无法识别带属性的代码块。请将属性移到脚本的 `figure` 行。",
  sameFence: "另一个代码块的脚本相同，但属性不同。请将属性移到脚本的 `figure` 行。",
  noFile: 'src="{}" 不存在或为空。请填写相对于本文件的路径。',
  sameSource: 'src="{}" 在另一个页面中指向不同的文件。脚本副本按 src 发布，请重命名其中之一。',
  unknownRun: "此图由代码生成或来自远程地址，因此不检查其运行，并复制全部引擎。",
  ownEngine: "此图使用自己的引擎，因此只检查其属性。",
  noMachine: "运行中没有机器“{}”。",
  stillPoster: "预览图改用静态图。{}",
  sameStop: "这个讲解点的图与上一个相同。请在这条 `say` 之前用 `expect` 或 `when` 等待效果出现。",
  moreSteps: "……还有 {} 步",
  drawing: "正在绘制 {} 第 {} 行的图",
  noStep: "运行在 {} 步后结束，没有第 {} 步。",
  neverHolds: "“{}”在本次运行中始终不成立。",
  whichFigure: "请选择 {} 中的一张图：\n{}",
  figureOfPage: "--figure 只适用于 Markdown、MDX、reST 或 HTML 文件。",
  notDrawable: "render 无法绘制由代码生成或使用自己的引擎的图。",
  noStops: '这次运行没有讲解点。请在脚本中添加 `say "文字"`，或改用 --step 或 --until。',
  noStop: "这张图只有 {} 个讲解点，没有第 {} 个。",
  stopsNeedOutput: "--stops 会生成多张图片。请用 --output 指定文件名，例如 --output story.png。",
  stopFormat: "无法写入 {}：文件名必须以 .svg、.png 或 .pdf 结尾。",
  needsStops: "--{} 需要与 --stops 或 --stop 一起使用。",
  eitherFlag: "--{} 和 --{} 只能二选一。",
  notFont: "{} 不是 TrueType 或 OpenType 字体。",
  noGlyph: "没有字体包含这些字符：{}。请用 --font 指定包含它们的字体文件，或改为输出 SVG。对于中文，安装 Noto Sans CJK（Debian 中为 fonts-noto-cjk）后即可自动找到。",
  onlySvg: "无法写入 {}：这张图是 SVG。请让文件名以 .svg 结尾，或用 --stops 或 --stop 输出 PNG 和 PDF。脚本编辑器可以保存 GIF。",
  someStops: "动画会播放全部讲解点，但这张图的 `start` 或 `end` 排除了其中一些。请去掉该属性，或改用 --stops。",
  noSource: "“{}”不是文件、链接或 raft/calm 这样的场景名。",
  integer: "--{} 应为 {} 到 {} 之间的整数。",
  language: "未知语言“{}”，改用英文。可选 en 或 zh。",
  stepAndUntil: "--step 和 --until 只能二选一。",
  sizeOfStill: "--width 和 --height 需要与 --animate 一起使用，--seconds 也是如此。",
  endsAtStop: "此动画在脚本的最后一条 `say` 处结束。请去掉 --step 和 --until。",
  noEnd: "动画结束前没有任何事件。请用 --step 或 --until 指定终点。",
  noMoment: "请用 --step 或 --until 指定要绘制的步骤，或加上 --animate 或 --stops。",
  ownInput: "{} 是这条命令的输入，因此未写入任何文件。请换一个输出位置。",
  sameOutput: "{} 和 {} 是同一个文件，因此未写入任何文件。请换一个输出位置。",
  notDirectory: "{} 不是目录。",
  conflicts: "未复制任何文件：以下路径不是 Lamplight 写入的，或已被修改。请移走它们，或改用其他目录：\n{}",
};

const { LC_ALL, LC_MESSAGES, LANG } = process.env;
const locale = LC_ALL || LC_MESSAGES || LANG || new Intl.DateTimeFormat().resolvedOptions().locale;

export const lang = locale.startsWith("zh") ? "zh" : "en";

/**
 * @param {keyof typeof ENGLISH} key
 * @param {string[]} values Each replaces one `{}`.
 */
export const message = (key, ...values) => (lang === "zh" ? CHINESE : ENGLISH)[key].replaceAll("{}", () => values.shift() ?? "");
